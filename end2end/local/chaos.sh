#!/usr/bin/env bash
# harm.sh run [OPTION...] | up | play [OPTION...] | down: random operations of the panel under random faults, on a node and a Postgres of its own, and a judge that
# asks the members themselves. `run` takes all of it away again; `up`, `play` (as often as wanted) and `down` are its parts.
# SEED plays something again, OPERATIONS and KILLS say for how long, MINUTES ends it before. docs/development/develop.md has the rest.
set -euo pipefail
. "$(dirname "$0")/lib.sh"
RUN=$STATE/harm
INDEX=${MENAGERIE_HARM_INDEX:-80}
. "$LOCAL/step.sh"
. "$LOCAL/process.sh"

# With what every other run has built already it takes half a minute.
up() {
  mkdir -p "$RUN"
  step "Node harm" "$LOCAL/node.sh" up harm "$INDEX"
  step "pravega operator on harm" "$LOCAL/operators/pravega.sh" up harm
  step "Stand-in for OpenSaola's operator on harm" "$REPO/end2end/fake-opensaola/saola.sh" up harm
  # Of the platform's own, for its own namespace: the other one runs every ensemble here.
  step "Its MiddlewareOperator on harm" "$REPO/end2end/fake-opensaola/saola.sh" operator harm middleware-operator zk-operator middleware-operator
}

# Each play has an empty database, so that whatever lacks in it is this play's.
database() {
  "$LOCAL/postgres.sh" down harm
  "$LOCAL/postgres.sh" up harm
  psql -q "$("$LOCAL/postgres.sh" url harm)" -c 'create database menagerie'
  rm -rf "$RUN/password" "$RUN/backups"
  mkdir "$RUN/backups"
  (umask 077 && openssl rand -base64 18 | tr '+/' '-_' >"$RUN/password")
}

# What a play that was interrupted has left.
cleared() {
  "$LOCAL/node.sh" kubectl harm get namespaces -o name | sed -n '/^namespace.harm-/p' | xargs -r "$LOCAL/node.sh" kubectl harm delete --timeout=180s
}

play() {
  local seed=${SEED:-$((RANDOM * 32768 + RANDOM))}
  step "Ensembles of an earlier play go" cleared
  step "Postgres harm" database
  "$(binary menagerie-chaos)" --seed "$seed" --operations "${OPERATIONS:-500}" --kills "${KILLS:-200}" ${MINUTES:+--minutes "$MINUTES"} \
    --panel "$(binary menagerie)" --node harm --node-script "$LOCAL/node.sh" --kubeconfig "$("$LOCAL/node.sh" kubeconfig harm)" \
    --panel-kubeconfig "$("$LOCAL/node.sh" kubeconfig harm panel)" --postgres "$(cat "$STATE/postgres/harm")" --password-file "$RUN/password" \
    --saola-pid "$STATE/stand-in/harm/stand-in.pid" --folder "$RUN" --log "$LOGS/harm-$seed.txt" "$@" || again "$seed"
}
again() {
  printf '\nThe same again, as far as real parts allow: make harm SEED=%s OPERATIONS=%s\n' "$1" "${OPERATIONS:-500}" >&2
  return 1
}

down() {
  "$REPO/end2end/fake-opensaola/saola.sh" down harm
  "$LOCAL/node.sh" down harm
  "$LOCAL/postgres.sh" down harm
  rm -rf "$RUN"
}

run() {
  trap down EXIT
  trap 'exit 130' INT TERM
  ready_for_node
  step "Panel, harm and stand-in (cargo build)" cargo build "${NATIVE_CRATES[@]}" --manifest-path "$REPO/Cargo.toml"
  joined node
  up
  play "$@"
}

case ${1:-} in
  run | up | play | down) "$@" ;;
  *) sed -n 2p "$0" >&2; exit 2 ;;
esac
