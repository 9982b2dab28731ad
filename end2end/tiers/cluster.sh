#!/usr/bin/env bash
# cluster.sh test [NEXTEST_ARGUMENT...] | smoke | exclusive | lone | chaos | chart | incidents [NAME...] | audit [FILTER] | down [NODE]: tests on real pods (server/tests/cluster). Needs root.
#
# The node stays up for the next run, until `down`. Only `lone`, `chaos`, `chart` and `incidents` remove theirs.
set -euo pipefail
# shellcheck source=end2end/tiers/lib.sh
. "$(dirname "$0")/lib.sh"
STAND_IN=$REPO/end2end/fake-opensaola/saola.sh

install() {
  toolchains_of_node
  timed "Debian packages of a node" "$LOCAL/packages.sh" node
  timed "Kubernetes, etcd and CoreDNS" "$LOCAL/binaries.sh" kubernetes etcd coredns
  timed "Images" "$LOCAL/images.sh"
  timed "pravega operator" "$LOCAL/operators.sh"
  timed "Programs" "$SERVICES/programs.sh" cargo-nextest kubectl helm openssl java mvn python-kazoo
  timed "ZooKeeper outside Kubernetes" "$SERVICES/zookeeper.sh" install
  timed "Build the cluster tests" cargo build "${NATIVE_CRATES[@]}" --bins --test cluster
}

# use_node NAME INDEX: starts a node with pravega's operator, and a Postgres, unless they run.
use_node() {
  timed "Node $1" "$LOCAL/node.sh" up "$1" "$2"
  timed "Postgres $1" "$LOCAL/postgres.sh" up "$1"
  export MENAGERIE_TEST_NODE=$1 MENAGERIE_TEST_KUBECONFIG DATABASE_URL
  MENAGERIE_TEST_KUBECONFIG=$("$LOCAL/node.sh" kubeconfig "$1")
  DATABASE_URL=$("$LOCAL/postgres.sh" url "$1")
  if [ ! -f "$STATE/nodes/$1/has-operators" ]; then
    timed "pravega operator on $1" "$LOCAL/operators/pravega.sh" up "$1"
    if [ "$1" = test ]; then other_operators; fi
    touch "$STATE/nodes/$1/has-operators"
  fi
}

other_operators() {
  timed "Stackable's CRD" "$LOCAL/operators/stackable.sh" kind test
  "$STAND_IN" down test
  timed "Fake OpenSaola operator" "$STAND_IN" up test
  # It watches only its own namespace: pravega's operator runs every ensemble here.
  timed "Its MiddlewareOperator" "$STAND_IN" operator test middleware-operator zk-operator middleware-operator
}

# remove_node NAME
remove_node() {
  "$STAND_IN" down "$1"
  "$LOCAL/node.sh" down "$1"
  "$LOCAL/postgres.sh" down "$1"
}

# run TITLE NEXTEST_ARGUMENT...
run() { timed "$1" nextest --profile cluster --test cluster "${@:2}"; }

# on_shared_node TITLE NEXTEST_ARGUMENT...
on_shared_node() {
  install
  use_node test "$FIRST_NODE_INDEX"
  # Named after the node's start, so that a later node doesn't overwrite them.
  clean_up() { save_audit_logs "node-$(stat -c %Y "$STATE/nodes/test/index")" "$STATE/nodes/test/log"; }
  run "$@"
}

lone() {
  install
  # shellcheck disable=SC2329 # lib.sh calls it at the exit.
  clean_up() { remove_node lone; }
  use_node lone $((FIRST_NODE_INDEX + 3))
  run "A missing operator, a lost node" --run-ignored only -E 'test(/^lone::operation_/)'
  run "Faults and their alerts" --run-ignored only -E 'test(/^lone::/) - test(/^lone::operation_/)' --no-capture
}

# chaos: the part of `make chaos` that changes a tenant and rehearses a restore under faults. Its node is gone before that of the next part starts.
chaos() {
  install
  # shellcheck disable=SC2329 # lib.sh calls it at the exit.
  clean_up() { remove_node tenants; }
  use_node tenants $((FIRST_NODE_INDEX + 4))
  run "A tenant and a rehearsal under faults" --run-ignored only -E 'test(/::chaos::/)' --no-capture
}

# chart: the image has a development build, unless PROFILE names another.
chart() {
  install
  timed "Image" make image PROFILE="${PROFILE:-dev}"
  timed "Build of commit c78db390" build_released c78db390
  # shellcheck disable=SC2329 # lib.sh calls it at the exit.
  clean_up() { remove_node chart; }
  NODE_DOMAIN=corp.internal use_node chart $((FIRST_NODE_INDEX + 6))
  # Each installation manages the whole cluster.
  run "Install, upgrade and uninstall the chart" --run-ignored only -E 'test(/^installed::by_manual::/)' --test-threads 1
}

# incidents [NAME...]: real faults, and what Menagerie says about them (end2end/tests/incidents).
incidents() {
  install
  # shellcheck disable=SC2329 # lib.sh calls it at the exit.
  clean_up() { remove_node incidents; }
  use_node incidents $((FIRST_NODE_INDEX + 5))
  psql -q "$DATABASE_URL" -c 'drop database if exists menagerie' -c 'create database menagerie'
  DATABASE_URL=$("$LOCAL/postgres.sh" url incidents menagerie)
  rm -rf "$STATE/incidents"
  mkdir "$STATE/incidents"
  export INCIDENTS_NODE_SCRIPT=$LOCAL/node.sh INCIDENTS_ZOOKEEPER_SCRIPT=$SERVICES/zookeeper.sh INCIDENTS_PANEL_KUBECONFIG
  INCIDENTS_PANEL_KUBECONFIG=$("$LOCAL/node.sh" kubeconfig incidents panel)
  timed "Incidents" "$BIN/python-kazoo" -B "$REPO/end2end/tests/incidents/run.py" "$(binary menagerie)" "$STATE/incidents" "$@"
}

# audit [FILTER]: judges the saved audit logs. These tests connect to nothing, and look for the logs beside the kubeconfig.
audit() {
  export MENAGERIE_TEST_KUBECONFIG=$AUDIT_LOGS/../kubeconfig DATABASE_URL=none
  run "Kubernetes permissions that were used" --run-ignored only -E 'test(/^api_audit::/)' --no-capture "$@"
}

case ${1:-} in
  test) on_shared_node "Cluster tests" "${@:2}" ;;
  smoke) on_shared_node "Create, scale, restart, secure, share, restore, delete" -E 'test(/^(smoke|backups::point_in_time|tenants::team)::/)' ;;
  exclusive) on_shared_node "Tests that run alone" --run-ignored only -E 'test(/::exclusive::/)' --no-capture ;;
  lone | chaos | chart | incidents | audit) "$@" ;;
  down) remove_node "${2:-test}" ;;
  *) sed -n 2p "$0" >&2; exit 2 ;;
esac
