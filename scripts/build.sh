#!/usr/bin/env bash
# build.sh dev|release|dist [PACKAGE...]: builds Menagerie, its page and these other packages into Cargo's target folder.
set -euo pipefail
# shellcheck source=scripts/lib.sh
. "$(dirname "$0")/lib.sh"
profile=${1:?dev, release or dist}
packages=(menagerie "${@:2}")
cd "$REPO"
if [ "$profile" = dev ]; then
  # The same selection as the tests, which has every package. Another would compile the dependencies again.
  cargo build "${NATIVE_CRATES[@]}"
  frontend/build.sh dev
else
  frontend/build.sh release
  MENAGERIE_PAGE=$SITE/pkg cargo build --profile "$profile" "${packages[@]/#/--package=}"
fi
