#!/usr/bin/env bash
# ci.sh: `make test`, the other static checks, the main operations on real pods, and the main browser stories. Needs root.
set -euo pipefail
# shellcheck source=end2end/tiers/lib.sh
. "$(dirname "$0")/lib.sh"

clean_up() {
  "$TIERS/cluster.sh" down
  "$TIERS/browser.sh" down
}
# Apart from those that an unfinished `make test-all` has saved.
export MENAGERIE_AUDIT_FOLDER=$STATE/audit-ci
rm -rf "$MENAGERIE_AUDIT_FOLDER"

make test
"$TIERS/static.sh" all
"$TIERS/fast.sh" external
"$TIERS/cluster.sh" smoke
"$TIERS/cluster.sh" down
"$TIERS/cluster.sh" audit the_tests_asked_for_nothing_but
MENAGERIE_DEMO=e2e "$TIERS/browser.sh" main
