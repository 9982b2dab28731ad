#!/usr/bin/env bash
# test.sh [all]: the checks, on nodes and a Postgres of their own, which are gone afterwards. Installs what lacks first. `all` adds the long scenarios:
# those of long.txt, the browser's with the tag @long, whatever needs a node to itself, and harm.
set -euo pipefail
. "$(dirname "$0")/lib.sh"
. "$LOCAL/step.sh"
INDEX=${MENAGERIE_TEST_INDEX:-3} # of the node for the cluster tests; the two of the browser tests follow, the lone one, and the one for harm
case ${1:-} in
  all) all=true ;;
  '') all=false ;;
  *) sed -n 2,3p "$0" >&2; exit 2 ;;
esac
RESULTS=$LOGS/results.txt
: >"$RESULTS"
cd "$REPO"

# checked TITLE COMMAND...: the output is shown, and the lines with which test runners close are kept for the end. It goes through a file: whatever a failed
# test leaves behind would hold a pipe open for ever.
checked() {
  local output runs failed=0
  output=$(files_of "$1").txt
  : >"$output"
  shown "$@" >"$output" 2>&1 &
  runs=$!
  tail -n +1 -f --pid="$runs" "$output"
  wait "$runs" || failed=1
  [ "$failed" = 0 ] || told_again "$output"
  grep -E '^test result:|^ *[0-9]+ (passed|failed|skipped|flaky)|^(Python|TypeScript|Operations|Violations|Fault): ' "$output" | sed "s|^|$1: |" >>"$RESULTS" || true
}
# told_again OUTPUT: why tests failed, once more at the very end, where whoever reads a long run looks first: each panic whole, then the pods of the failed
# ensembles with what they warned of last, each thing once, and last a line for each test that failed or did not end. Backtraces would bury it.
told_again() {
  local name
  printf '\nWhat failed, and why:\n' >&2
  awk '/tokio-rt-worker/ { next }
    /^ +[0-9]+\) / { story = 25 }
    story > 0 && NF { print; story-- }
    /panicked at/ && !seen[$0]++ { left = 40 }
    /^$/ { left = 0 }
    left > 0 { print; left-- }' "$1" | tail -n 150 >&2
  grep -E '^[a-z0-9-]+ +[0-9]+/[0-9]+ +[A-Z][A-Za-z]+ +[0-9]' "$1" | cut -c1-100 | tail -n 12 >&2 || true
  # The same line comes with another time and thread again and again.
  grep -E '^\[pod/.* (WARN|ERROR) ' "$1" | sed -E 's/ [0-9-]+ [0-9:,]+ +\[myid:[0-9]*\]//; s/\[[^]]*:(o\.a[^]]*)\]/\1/' | cut -c1-220 | tac | awk '!seen[$0]++' | head -n 12 | tac >&2 || true
  grep -E '^test .* FAILED' "$1" >&2 || true
  sed -n 's/^test \(.*\) has been running for over.*/\1/p' "$1" | while read -r name; do
    grep -qF "test $name ... " "$1" || echo "test $name did not end" >&2
  done
  grep '^hung in ' "$1" | cut -c1-160 | uniq | head -n 60 >&2 || true
  grep -qE 'panicked at|^ +[0-9]+\) ' "$1" || tail -n 30 "$1" >&2
  exit 1
}
export RUST_BACKTRACE=0
# Clippy compiles the workspace's own crates, so that linting needs no pass of its own over them and all their dependencies. Nothing is compiled twice here,
# so nothing is kept for a next time.
export RUSTC_WORKSPACE_WRAPPER=clippy-driver CLIPPY_ARGS=-Dwarnings CARGO_INCREMENTAL=0
# The programs of the nodes collect their garbage more seldom: memory is to spare, processors are not.
export GOGC=300

clean_up() {
  local name
  "$REPO/end2end/stand-in/saola.sh" down test || true
  for name in test lone; do "$LOCAL/node.sh" down "$name" || true; done
  "$LOCAL/postgres.sh" down test || true
  "$LOCAL/harm.sh" down || true
  browser_demo down || true
}
browser_demo() { MENAGERIE_DEMO=e2e MENAGERIE_INDEX=$((INDEX + 1)) MENAGERIE_LISTEN=127.0.0.1:8090 KUBECONFIG='' "$LOCAL/demo.sh" "$1"; }

# Their program is called itself, because cargo would wait for whatever else it builds. One that hangs is stopped long before whoever waits for all gives up,
# and says what its threads were at.
tests() {
  local program last=$((SECONDS + 3600))
  if "$all"; then last=$((last + 3600)); fi
  (cd server && exec "$TESTS" "$@") &
  program=$!
  while ((SECONDS < last)) && kill -0 "$program" 2>/dev/null; do sleep 0.5; done
  if kill -0 "$program" 2>/dev/null; then
    gdb -p "$program" -batch -ex 'thread apply all backtrace 60' 2>/dev/null | sed -nE 's/^#[0-9]+ .* in ((<?(server|app|it|leptos|reactive_graph|tachys|sqlx|kube)[a-z_]*|std::sync)::.*) \(.*/hung in \1/p' || true
    kill -KILL "$program"
  fi
  wait "$program"
}
tests_on() {
  export MENAGERIE_TEST_KUBECONFIG MENAGERIE_TEST_NODE=$1
  MENAGERIE_TEST_KUBECONFIG=$("$LOCAL/node.sh" kubeconfig "$1")
}

# A node with every kind of operator. Most of their time tests wait for pods: four at once keep two cores busy.
cluster() {
  local long
  step "Node test" "$LOCAL/node.sh" up test "$INDEX"
  step "pravega operator" "$LOCAL/operators/pravega.sh" up test
  step "Stackable's kind" "$LOCAL/operators/stackable.sh" kind test
  step "Stand-in for OpenSaola's operator" "$REPO/end2end/stand-in/saola.sh" up test
  # An operator of the platform's own, which watches nothing but its own namespace: the other one runs every ensemble here.
  step "Its MiddlewareOperator" "$REPO/end2end/stand-in/saola.sh" operator test middleware-operator zk-operator middleware-operator
  tests_on test
  if "$all"; then
    checked "Postgres and cluster" tests --test-threads 4
    # It gives everybody another operator, so nothing else may run.
    checked "An operator that is upgraded" tests --ignored --nocapture an_operator_is_upgraded
    checked "Least privilege" tests --ignored --nocapture least_privilege::
  else
    mapfile -t long < <(sed '/^#/d; s/^/--skip=/' "$LOCAL/long.txt")
    checked "Postgres and cluster" tests --test-threads 4 "${long[@]}"
    checked "Least privilege" tests --ignored --nocapture the_tests_asked_for_nothing_but
  fi
  "$REPO/end2end/stand-in/saola.sh" down test
  "$LOCAL/node.sh" down test
}

# Most of a quarter of an hour it waits for what does not come, with the operator away that all others need: on a node of its own.
lone() {
  step "Node lone" "$LOCAL/node.sh" up lone $((INDEX + 3))
  step "pravega operator on lone" "$LOCAL/operators/pravega.sh" up lone
  tests_on lone
  checked "An operator that does not run, a node that is lost" tests --ignored --nocapture an_operator_that_does_not_run a_member_whose_node_is_lost
  checked "Faults, and what is told of them" tests --ignored --nocapture each_fault_is_told_once
  "$LOCAL/node.sh" down lone
}

# What people download: each part is opened, and the program in the .deb runs.
release() {
  nice "$REPO/deploy/package/dist.sh" dev
  local folder
  folder=$(mktemp -d)
  (cd "$REPO/dist" && sha256sum --check --quiet SHA256SUMS && tar -xzf menagerie-*-linux-*.tar.gz -C "$folder" && dpkg-deb -x menagerie_*.deb "$folder")
  "$folder/usr/bin/menagerie" --version
  "$folder"/menagerie-*/menagerie completion bash | bash
  rm -r "$folder"
}

# The short form of `make harm`: the same deeds and faults each time, at ensembles whose members stop at once. What has begun after two minutes still comes
# to its end.
harm() {
  export MENAGERIE_HARM_INDEX=$((INDEX + 4))
  "$LOCAL/harm.sh" up && SEED=${SEED:-1} OPERATIONS=20 KILLS=8 MINUTES=2 "$LOCAL/harm.sh" play --ensembles own,others --each 2
}

trap 'exit 130' INT TERM
began=$EPOCHREALTIME
ready_for_node helm dex minio monitoring nginx
ready_for_page
# The last crates are compiled one after the other, which leaves a core.
meanwhile tools step "Python packages, cargo-cyclonedx" nice "$LOCAL/tools.sh" python cargo-cyclonedx
checked "Format" cargo fmt --all --check
checked "Build, lint and offline query data" "$LOCAL/sqlx.sh" check test --no-run
step "Programs (cargo build)" cargo build --workspace --exclude frontend
TESTS=$(cargo test --workspace --exclude frontend --test it --no-run --message-format json 2>/dev/null | sed -n 's/.*"executable":"\([^"]*\)".*/\1/p' | tail -n 1)
joined node
joined tools

trap clean_up EXIT
step "Postgres test" "$LOCAL/postgres.sh" up test
DATABASE_URL=$("$LOCAL/postgres.sh" url test)
export DATABASE_URL MENAGERIE_NODE_SH=$LOCAL/node.sh
checked "Units" cargo test --workspace --exclude frontend --lib --bins

# What mostly waits runs beside what mostly computes, which stands back. The browser with its two nodes comes after the cluster tests: beside each other
# both took twice as long, and members did not serve in time.
meanwhile cluster cluster
# The page and the server want opposite features of `app`, so they are never built in one go.
checked "Lint: page" nice cargo clippy -p frontend -p app --features app/hydrate -- -D warnings
checked "Dependencies" nice "$LOCAL/deny.sh"
step "Page (cargo build)" nice "$LOCAL/build.sh" dev
checked "Release packages" release
joined cluster
if "$all"; then meanwhile lone lone; else stories=(--grep-invert @long); fi
step "Demo for the browser" browser_demo up
step "What its operators make" browser_demo settled
checked "Browser" env MENAGERIE_DEMO=e2e "$LOCAL/e2e.sh" "${stories[@]}"
checked "Clients in Python and TypeScript" env MENAGERIE_DEMO=e2e "$LOCAL/rest.sh" clients
checked "A program of the first release" env MENAGERIE_DEMO=e2e "$LOCAL/rest.sh" released
# The lone node mostly waits: without the browser's two there is room.
step "Demo for the browser goes" browser_demo down
if "$all"; then
  checked "Harm" harm
  joined lone
fi

printf '\n== Passed in %.0f s\n' "$(seconds_since "$began")"
cat "$RESULTS"
"$all" || echo "The long scenarios were not run: make test-all"
