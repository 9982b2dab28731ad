#!/usr/bin/env bash
# fast.sh all | lint | test FILTER... | external [FILTER...] | keycloak | record | chaos: the checks that need no kubelet.
#
# `all` is `make test`. `external` runs the tests against programs that only Debian or a Go compiler can provide, and `keycloak`
# those against the Keycloak that services/keycloak.sh has started. `record` saves a database of this build (released/README.md).
# `chaos` is the part of `make chaos` that changes znodes and moves an ensemble under faults; it reads SEED and ROUNDS.
set -euo pipefail
# shellcheck source=end2end/tiers/lib.sh
. "$(dirname "$0")/lib.sh"

lint() {
  timed "Format" cargo fmt --all --check
  timed "Clippy: server, tests and tools" cargo clippy "${NATIVE_CRATES[@]}" --all-targets -- -D warnings
  # The page and the server need opposite features of `app`, so they are never compiled together.
  timed "Clippy: page" cargo clippy -p frontend -p app -- -D warnings
}

set_up() { timed "Programs" "$SERVICES/services.sh" install cargo-nextest; }

# start_services: starts fresh services in the background, unless this script has already done so.
start_services() {
  if [ -n "${services_pid:-}" ]; then return; fi
  clean_up() { wait; "$SERVICES/services.sh" down; }
  clean_up
  exec 7>"$STATE/services.lock"
  flock --shared 7
  timed "Services (in the background)" "$SERVICES/services.sh" up 7>&- >/dev/null &
  services_pid=$!
}

# integration_tests NAME TITLE NEXTEST_ARGUMENT...: the audit logs of the services are saved under NAME.
integration_tests() {
  start_services
  wait "$services_pid"
  MENAGERIE_TEST_SERVICES=up timed "$2" nextest --profile integration "${@:3}"
  save_audit_logs "$1" "$STATE/services/log"
}

all() {
  set_up
  lint
  timed "Build" cargo test "${NATIVE_CRATES[@]}" --no-run
  # Their start mostly waits, so it overlaps the unit tests.
  start_services
  # Not with nextest: most of these tests take less time than the start of a process.
  timed "Unit tests" timeout --foreground 600 cargo test --quiet --no-fail-fast "${NATIVE_CRATES[@]}" --lib --bins
  integration_tests fast "Integration tests" --test it
}

filtered() {
  set_up
  timed "Tests" nextest --profile integration "${NATIVE_CRATES[@]}" "$@"
}

link_dex() {
  "$LOCAL/binaries.sh" dex
  ln -sfn "$NODE_BIN/dex-$DEX_VERSION" "$BIN/dex"
}

external() {
  set_up
  timed "Prometheus, Mailpit, PgBouncer" "$SERVICES/programs.sh" prometheus mailpit pgbouncer
  timed "dex" link_dex
  timed "Alertmanager" "$LOCAL/binaries.sh" alertmanager
  ln -sfn "$SERVICES/alertmanager.sh" "$BIN/alertmanager"
  export ALERTMANAGER
  integration_tests external "Tests against external programs" --test it --run-ignored only \
    -E 'test(/^external::/) - test(/^external::keycloak::/)' "$@"
}

keycloak() {
  set_up
  # On a busy machine, several realms at once make Keycloak miss the server's time limit for a request.
  integration_tests keycloak "Tests against Keycloak" --test it --run-ignored only -E 'test(/^external::keycloak::/)' --test-threads 1
}

record() {
  set_up
  integration_tests record "Record a database" --test it --run-ignored only -E 'test(/^released::record::/)' --no-capture
}

chaos() {
  set_up
  integration_tests chaos "Changes to znodes and a move under faults" --test it --run-ignored only -E 'test(/^chaos::/)' --no-capture
}

case ${1:-} in
  all | lint | external | keycloak | record | chaos) "$@" ;;
  test) filtered "${@:2}" ;;
  *) sed -n 2p "$0" >&2; exit 2 ;;
esac
