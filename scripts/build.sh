#!/usr/bin/env bash
# build.sh dev|release|dist: the panel, its page, the demo's clients and the stand-in for OpenSaola's operator, into cargo's target folder.
set -euo pipefail
. "$(dirname "$0")/../end2end/local/lib.sh"
profile=${1:?dev, release or dist}
cd "$REPO"
if [ "$profile" != dev ]; then
  "$REPO/frontend/build.sh" release
  MENAGERIE_PAGE=$SITE/pkg cargo build --profile "$profile" -p menagerie -p menagerie-clients -p fake-opensaola
else
  # All that the tests build, too: chosen together, cargo unites the same features of dependencies, and builds them once for both.
  cargo build "${NATIVE_CRATES[@]}"
  "$REPO/frontend/build.sh" dev
fi
