#!/usr/bin/env bash
# chaos.sh run [OPTION...] | up | test [OPTION...] | down: random operations under random faults, checked by querying the members directly.
# It has its own node and Postgres. `run` removes them at its end; `up`, `test` (as often as wanted) and `down` are its parts.
# SEED plays something again, OPERATIONS and KILLS say for how long, MINUTES ends it before. docs/development/develop.md has the rest.
set -euo pipefail
. "$(dirname "$0")/lib.sh"
RUN=$STATE/chaos
INDEX=${MENAGERIE_CHAOS_INDEX:-80}
. "$LOCAL/step.sh"
. "$LOCAL/process.sh"

# With what every other run has built already it takes half a minute.
up() {
  mkdir -p "$RUN"
  step "Node chaos" "$LOCAL/node.sh" up chaos "$INDEX"
  step "pravega operator on chaos" "$LOCAL/operators/pravega.sh" up chaos
  step "Fake OpenSaola operator on chaos" "$REPO/end2end/fake-opensaola/saola.sh" up chaos
  # Of the platform's own, for its own namespace: the other one runs every ensemble here.
  step "Its MiddlewareOperator on chaos" "$REPO/end2end/fake-opensaola/saola.sh" operator chaos middleware-operator zk-operator middleware-operator
}

# Each play has an empty database, so that whatever lacks in it is this play's.
database() {
  "$LOCAL/postgres.sh" down chaos
  "$LOCAL/postgres.sh" up chaos
  psql -q "$("$LOCAL/postgres.sh" url chaos)" -c 'create database menagerie'
  rm -rf "$RUN/password" "$RUN/backups"
  mkdir "$RUN/backups"
  (umask 077 && openssl rand -base64 18 | tr '+/' '-_' >"$RUN/password")
}

# What a play that was interrupted has left.
cleared() {
  "$LOCAL/node.sh" kubectl chaos get namespaces -o name | sed -n '/^namespace.chaos-/p' | xargs -r "$LOCAL/node.sh" kubectl chaos delete --timeout=180s
}

play() {
  local seed=${SEED:-$((RANDOM * 32768 + RANDOM))}
  step "Delete the ensembles of an earlier run" cleared
  step "Postgres chaos" database
  "$(binary menagerie-chaos)" --seed "$seed" --operations "${OPERATIONS:-500}" --kills "${KILLS:-200}" ${MINUTES:+--minutes "$MINUTES"} \
    --panel "$(binary menagerie)" --node chaos --node-script "$LOCAL/node.sh" --kubeconfig "$("$LOCAL/node.sh" kubeconfig chaos)" \
    --panel-kubeconfig "$("$LOCAL/node.sh" kubeconfig chaos panel)" --postgres "$(cat "$STATE/postgres/chaos")" --password-file "$RUN/password" \
    --saola-pid "$STATE/stand-in/chaos/stand-in.pid" --folder "$RUN" --log "$LOGS/chaos-$seed.txt" "$@" || again "$seed"
}
again() {
  printf '\nTo repeat these operations and faults: make chaos SEED=%s OPERATIONS=%s\n' "$1" "${OPERATIONS:-500}" >&2
  return 1
}

down() {
  "$REPO/end2end/fake-opensaola/saola.sh" down chaos
  "$LOCAL/node.sh" down chaos
  "$LOCAL/postgres.sh" down chaos
  rm -rf "$RUN"
}

run() {
  trap down EXIT
  trap 'exit 130' INT TERM
  ready_for_node
  step "Build Menagerie and the test tools" cargo build "${NATIVE_CRATES[@]}" --manifest-path "$REPO/Cargo.toml"
  wait_for_job node
  up
  play "$@"
}

case ${1:-} in
  run | up | down) "$@" ;;
  test) play "${@:2}" ;;
  *) sed -n 2p "$0" >&2; exit 2 ;;
esac
