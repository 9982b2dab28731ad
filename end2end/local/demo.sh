#!/usr/bin/env bash
# demo.sh up|settled|down: two local clusters with running ensembles, and Menagerie. With KUBECONFIG set, it shows those clusters and starts no node.
# `up` ends when people can sign in. The page's scripts, at a first run, and the operators with their ensembles follow; `settled` waits for them.
# MENAGERIE_PROFILE=release builds as for a release. MENAGERIE_DEMO names another run beside the first (the browser tests do so), which then
# needs a MENAGERIE_LISTEN and a MENAGERIE_INDEX (of the first of its two nodes) of its own.
set -euo pipefail
. "$(dirname "$0")/lib.sh"
DEMO=${MENAGERIE_DEMO:-demo}
RUN=$STATE/$DEMO
LISTEN=${MENAGERIE_LISTEN:-127.0.0.1:8080}
INDEX=${MENAGERIE_INDEX:-1}
. "$LOCAL/process.sh"
. "$REPO/end2end/demo/ensembles.sh"
. "$REPO/end2end/demo/people.sh"
. "$REPO/end2end/demo/own-ensemble.sh"
. "$REPO/end2end/demo/team.sh"

node_of() { if [ "$DEMO" = demo ]; then echo "$1"; else echo "$DEMO-$1"; fi; }

up() {
  mkdir -p "$RUN"
  LOGS=$RUN/log PROGRESS_S=30
  . "$LOCAL/step.sh"
  trap 'echo; echo "Interrupted. Run make demo to resume, or make demo-down to clean up."; exit 130' INT TERM
  local began=$EPOCHREALTIME
  # An earlier run may still be working in the background, and would restart the server.
  stop rest
  # Not stopped, because it may be installing packages.
  if runs page; then step "Wait for an earlier run's build of the page" wait_for_page; fi
  if [ -z "${KUBECONFIG:-}" ]; then ready_for_node; else ready_for_panel; fi
  if [ -z "${KUBECONFIG:-}" ]; then
    # The last crates keep only one core busy, so the clusters start beside them.
    echo "Building in the background; the logs are in .local/$DEMO/log"
    in_background build build_programs
    wait_for_job node
    step "Kubernetes: clusters alpha and beta" clusters
    step "Ensembles: five, with 15 members" serving
    wait_for_job build
    in_background panel-and-people panel_parts
    step "Clients: trees and sessions" clients
    step "One volume filled, on purpose" fill_volume
    wait_for_job panel-and-people
  else
    in_background build build_programs
    wait_for_job build
    panel_parts
  fi
  whole || start rest "$LOCAL/demo.sh" rest
  printf '%-58s %7.1f s\n' "Total" "$(seconds_since "$began")"
  print_summary
}

build_programs() {
  if scripts || [ "$DEMO" = e2e ] || [ "${MENAGERIE_PROFILE:-dev}" = release ]; then
    step "Build Menagerie, its page and the clients" "$REPO/scripts/build.sh" "${MENAGERIE_PROFILE:-dev}" menagerie-clients fake-opensaola
  else
    step "Build Menagerie and the clients" cargo build --manifest-path "$REPO/Cargo.toml" "${NATIVE_CRATES[@]}" --bin menagerie --bin menagerie-clients
    # The steps that follow mostly wait.
    start page nice "$LOCAL/demo.sh" page
  fi
}

page() { "$REPO/frontend/build.sh" dev; }
wait_for_page() { while runs page; do sleep 1; done; }

# Each cluster's ensembles are asked for as soon as it answers, and start while the other is made.
clusters() {
  { "$LOCAL/node.sh" up "$(node_of alpha)" "$INDEX" && written alpha orders search single; } &
  local alpha=$!
  { "$LOCAL/node.sh" up "$(node_of beta)" $((INDEX + 1)) && written beta payments inventory; } &
  local beta=$!
  wait "$alpha" && wait "$beta"
}

panel_parts() {
  step "Postgres" database
  step "Menagerie" panel
  step "Users: three, with different roles" people
  if [ -z "${KUBECONFIG:-}" ]; then
    step "An ensemble that Menagerie creates" own_ensemble
    step "A team with a policy and an open request" team
  fi
}

# rest: what nobody has to wait for. Pages work without their scripts, and the panel shows how the operators' ensembles come.
rest() {
  if ! serves_scripts; then
    wait_for_page
    scripts || { tail -n 20 "$RUN/page.log"; return 1; }
    panel
  fi
  # A first run hasn't built the stand-in for OpenSaola yet.
  if [ "${MENAGERIE_PROFILE:-dev}" = dev ]; then operators || cargo build --manifest-path "$REPO/Cargo.toml" "${NATIVE_CRATES[@]}" --bin fake-opensaola; fi
  operators || made_by_operators
}
scripts() { [ -f "$SITE/.made-from" ]; }
serves_scripts() { grep -q '^site_root' "$RUN/menagerie.toml"; }
operators() { [ -n "${KUBECONFIG:-}" ] || [ -f "$RUN/operators.done" ]; }
whole() { serves_scripts && operators; }
settled() {
  until_ok 1200 ended
  whole || { tail -n 20 "$RUN/rest.log" >&2; return 1; }
}
ended() { ! runs rest; }

database() {
  "$LOCAL/postgres.sh" up "$DEMO"
  local url
  url=$("$LOCAL/postgres.sh" url "$DEMO")
  psql -qAt "$url" -c "select 1 from pg_database where datname = 'menagerie'" | grep -q 1 || psql -q "$url" -c 'create database menagerie'
}

panel() {
  [ -f "$RUN/password" ] || (umask 077 && openssl rand -base64 18 | tr '+/' '-_' >"$RUN/password")
  [ -f "$RUN/key" ] || (umask 077 && openssl rand -hex 32 >"$RUN/key")
  (umask 077 && configuration >"$RUN/menagerie.toml")
  start panel "$(binary menagerie)" serve --config "$RUN/menagerie.toml"
  until_ok 60 panel_ready || { tail -n 20 "$RUN/panel.log"; return 1; }
}
panel_ready() { runs panel && curl -fsS "http://$LISTEN/readyz"; }

configuration() {
  cat <<T
listen = "$LISTEN"
database_url = "$("$LOCAL/postgres.sh" url "$DEMO" menagerie)"
first_admin = { name = "admin", password_file = "$RUN/password" }
encryption_key_file = "$RUN/key"
session = { secure_cookie = false } # plain HTTP on loopback
log = { format = "text" }
T
  local name file context
  if scripts; then printf 'site_root = "%s"\n' "$SITE"; fi
  if [ -z "${KUBECONFIG:-}" ]; then
    # Only of its own clusters: nobody's real data is copied unasked.
    printf 'backup = { folder = "%s", exact = { ensembles = ["beta"], ship_logs = ["beta"] } }\n' "$RUN/backups"
    local_versions
    for name in alpha beta; do printf '\n[[clusters]]\nname = "%s"\nkubeconfig = "%s"\n' "$name" "$("$LOCAL/node.sh" kubeconfig "$(node_of "$name")" panel)"; done
  else
    # The name shown must be a DNS label; a context may be called anything.
    for file in ${KUBECONFIG//:/ }; do
      contexts "$file" | while read -r context; do
        printf '\n[[clusters]]\nname = "%s"\nkubeconfig = "%s"\ncontext = "%s"\n' "$(label "$context")" "$file" "$context"
      done
    done
  fi
}
# local_versions: the images that these nodes have. Other clusters pull what the panel offers by itself.
local_versions() {
  local version pair
  for version in $(tr ' ' '\n' <<<"$ZOOKEEPER_VERSIONS" | sort -rV); do
    printf '\n[[versions]]\nversion = "%s"\nimage = "docker.io/local/zookeeper:%s"\n' "$version" "$version"
    printf '\n[[versions]]\nversion = "%s"\nimage = "docker.io/local/pravega-zookeeper:%s"\ndriver = "pravega"\n' "$version" "$version"
  done
  for pair in $(tr ' ' '\n' <<<"$PACKAGE_TAGS" | sort -t= -k2rV); do
    printf '\n[[versions]]\nversion = "%s"\nimage = "saola.local/middleware/zookeeper:%s"\ndriver = "open_saola"\n' "${pair#*=}" "${pair%=*}"
  done
}
contexts() { sed -n '/^contexts:/,/^[a-z]/s/^.*[ {]name: *\([^,} ]*\).*$/\1/p' "$1" | tr -d '"'; }
label() { tr -cs 'a-z0-9\n' - <<<"${1,,}" | sed 's/^-*//; s/-*$//'; }

print_summary() {
  printf '\n  http://%s\n\n  Sign in as admin with the password %s   (also in .local/%s/password)\n' "$LISTEN" "$(cat "$RUN/password")" "$DEMO"
  printf '  or as one of these (also in .local/%s/people):\n' "$DEMO"
  while IFS=$'\t' read -r name role scope password; do printf '    %-4s %-9s on %-13s password %s\n' "$name" "$role" "$scope" "$password"; done <"$RUN/people"
  serves_scripts || printf '\n  The scripts of the page are still being built. For some minutes, load a page again to see what has changed.\n'
  if [ -n "${KUBECONFIG:-}" ]; then return; fi
  cat <<T

  Four things to try:
  1. Open inventory / zk-inventory in cluster beta: one of its volumes is full, and Menagerie says what that means.
  2. Look at orders / zk-orders while you run   end2end/local/node.sh kubectl $(node_of alpha) delete pod -n orders zk-orders-0
  3. Open shop / zk-shop, which Menagerie created. Scale it from 3 to 5, or upgrade it to 3.9.7: each begins with a plan.
  4. Open Requests and approve mei's restart of orders / zk-orders: the policy of the Orders team asks for a second person.

  Operators will add three more ensembles: events / zk-events, metrics / zk-metrics and ledger / zk-ledger.

  make demo-down removes the demo.
T
}

down() {
  stop rest
  stop page
  stop panel
  stop clients
  "$REPO/end2end/fake-opensaola/saola.sh" down "$(node_of beta)"
  for name in alpha beta; do "$LOCAL/node.sh" down "$(node_of "$name")"; done
  "$LOCAL/postgres.sh" down "$DEMO"
  rm -rf "$RUN"
  rmdir "$STATE" 2>/dev/null || true
}

case ${1:-} in
  up | settled | page | rest | fill_volume | down) "$1" ;;
  *) sed -n 2p "$0" >&2; exit 2 ;;
esac
