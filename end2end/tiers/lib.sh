# shellcheck shell=bash
# lib.sh, sourced by the scripts of the test tiers: timed steps and their summary.
# shellcheck source=end2end/local/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/../local/lib.sh"
# shellcheck source=end2end/local/step.sh
. "$LOCAL/step.sh"
cd "$REPO" || exit 1

TIERS=$REPO/end2end/tiers
SERVICES=$REPO/end2end/services
# The local nodes take the indexes from this one on: cluster tests, two for the browser, lone tests, fault tests, incidents, the chart.
FIRST_NODE_INDEX=${MENAGERIE_TEST_INDEX:-3}
AUDIT_LOGS=${MENAGERIE_AUDIT_FOLDER:-$STATE/audit}/log
export TIERS SERVICES FIRST_NODE_INDEX
# A backtrace through async code buries the message.
export RUST_BACKTRACE=${MENAGERIE_BACKTRACE:-0}
# The programs of the nodes collect garbage less often: memory is to spare, processors are not.
export GOGC=300

# The outermost script prints the times of all steps, also those of scripts that it calls.
if [ -z "${MENAGERIE_TIMES:-}" ]; then
  MENAGERIE_TIMES=$(mktemp)
  export MENAGERIE_TIMES
  is_outermost=true
fi

# clean_up: what a script has to stop at its end. Scripts redefine it.
clean_up() { :; }

finish() {
  local status=$?
  clean_up || true
  if "${is_outermost:-false}"; then
    if [ -s "$MENAGERIE_TIMES" ]; then printf '\n%s\n%-52s %5d s\n' "$(cat "$MENAGERIE_TIMES")" Total "$SECONDS"; fi
    rm -f "$MENAGERIE_TIMES"
  fi
  exit "$status"
}
trap finish EXIT
trap 'exit 130' INT TERM

# timed TITLE COMMAND...: runs a step in a subshell and records its time. A failure ends the script.
timed() {
  local title=$1 start=$SECONDS status result=''
  printf '\n== %s\n' "$title"
  attempt "${@:2}" </dev/null
  if [ "$status" != 0 ]; then result='  FAILED'; fi
  printf '%-52s %5d s%s\n' "$title" $((SECONDS - start)) "$result" | tee -a "$MENAGERIE_TIMES"
  return "$status"
}

# nextest ARGUMENT...
nextest() { "$BIN/cargo-nextest" nextest run "$@"; }

# build_released COMMIT: builds the server of that commit into the cache, once. Needs the repository's history.
build_released() {
  local program=$MENAGERIE_CACHE/released/menagerie-$1 source=$MENAGERIE_CACHE/released/source-$1
  if [ ! -x "$program" ]; then
    mkdir -p "$source"
    git archive "$1" | tar -x -C "$source"
    (cd "$source" && CARGO_TARGET_DIR=target CARGO_INCREMENTAL=0 cargo build --locked -p menagerie)
    mv "$source/target/debug/menagerie" "$program"
    rm -rf "$source"
  fi
  ln -sfn "$program" "$BIN/menagerie-$1"
}

# save_audit_logs NAME FOLDER: keeps an API server's logs for the tests in server/tests/cluster/api_audit.rs.
save_audit_logs() {
  local log
  mkdir -p "$AUDIT_LOGS"
  for log in "$2"/audit*.jsonl; do
    if [ -f "$log" ]; then cp "$log" "$AUDIT_LOGS/audit-$1-${log##*/}"; fi
  done
}
