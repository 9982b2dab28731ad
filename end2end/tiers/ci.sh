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

checks_without_node() {
  "$TIERS/fast.sh" external
  "$TIERS/static.sh" all
}

make test
# First and alone, because two runs of apt would fail on its lock.
timed "Debian packages" "$LOCAL/packages.sh" node
# The tests on pods mostly wait.
in_background without-node checks_without_node
"$TIERS/cluster.sh" smoke
"$TIERS/cluster.sh" down
wait_for_job without-node
"$TIERS/cluster.sh" audit requests_use_only_granted_permissions
MENAGERIE_DEMO=e2e "$TIERS/browser.sh" main
