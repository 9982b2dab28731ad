#!/usr/bin/env bash
# browser.sh test [PLAYWRIGHT_ARGUMENT...] | main | clients | down: tests against a whole demo. Needs root.
#
# They use the demo that MENAGERIE_DEMO names, or that of `make demo` if it runs. Otherwise they start one of their own, which gets today's
# build at every run and stays up until `down`.
set -euo pipefail
# shellcheck source=end2end/tiers/lib.sh
. "$(dirname "$0")/lib.sh"

own_demo() { MENAGERIE_DEMO=e2e MENAGERIE_INDEX=$((FIRST_NODE_INDEX + 1)) MENAGERIE_LISTEN=127.0.0.1:8090 KUBECONFIG='' "$LOCAL/demo.sh" "$1"; }

use_demo() {
  if [ -z "${MENAGERIE_DEMO:-}" ] && [ -f "$STATE/demo/menagerie.toml" ]; then MENAGERIE_DEMO=demo; fi
  export MENAGERIE_DEMO=${MENAGERIE_DEMO:-e2e}
  if [ "$MENAGERIE_DEMO" != e2e ]; then
    timed "The demo's page and operators" "$LOCAL/demo.sh" settled
    return
  fi
  timed "Demo, with its build" own_demo up
  timed "Its operators' ensembles" own_demo settled
}

case ${1:-} in
  test)
    use_demo
    timed "Browser tests" "$LOCAL/e2e.sh" "${@:2}"
    ;;
  main)
    use_demo
    timed "Main browser tests" "$LOCAL/e2e.sh" tests/{sign-in,fleet,create,restart,znodes,znode-edit.hydrate,live.hydrate,parts.hydrate}.spec.ts
    ;;
  clients)
    use_demo
    timed "Clients in Python and TypeScript" "$LOCAL/rest.sh" clients
    timed "A program of the first release" "$LOCAL/rest.sh" released
    ;;
  down) own_demo down ;;
  *) sed -n 2p "$0" >&2; exit 2 ;;
esac
