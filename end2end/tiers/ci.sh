#!/usr/bin/env bash
# ci.sh: `make test`, the other static checks, the main operations on real pods, and the main browser stories. Needs root.
set -euo pipefail
# shellcheck source=end2end/tiers/lib.sh
. "$(dirname "$0")/lib.sh"

clean_up() {
  "$TIERS/cluster.sh" down
  "$TIERS/browser.sh" down
}
rm -rf "$AUDIT_LOGS"

make test
"$TIERS/static.sh" all
"$TIERS/fast.sh" external
"$TIERS/cluster.sh" smoke
"$TIERS/cluster.sh" down
"$TIERS/cluster.sh" audit the_tests_asked_for_nothing_but
MENAGERIE_DEMO=e2e "$TIERS/browser.sh" main
