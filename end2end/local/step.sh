# shellcheck shell=bash
# step.sh, sourced after lib.sh: says what a run is doing and how long each step took; a failure names the step and shows the end of its log.
LOGS=${LOGS:-$STATE/log}
mkdir -p "$LOGS"

# files_of TITLE: where what belongs to it is kept, without the end of the name.
files_of() { echo "$LOGS/$(tr -cs 'a-z0-9\n' - <<<"${1,,}")"; }

# step TITLE COMMAND...: the command's output goes to a log of its own.
step() {
  local title=$1 log status began=$EPOCHREALTIME
  shift
  log=$(files_of "$title").log
  printf '%-58s ' "$title"
  echo "$BASHPID $EPOCHSECONDS $title" >"$log.running"
  attempt counted "$log" "$@"
  rm -f "$log.running"
  if [ "$status" = 0 ]; then
    printf '%s\n' "$(took "$began" "$log.used")"
  else
    failed "$title" "$log" "$began"
  fi
}

# counted LOG COMMAND...: writes the command's output to LOG, and its processor seconds to LOG.used. Needs a subshell, or it counts earlier commands too.
counted() {
  attempt "${@:2}" </dev/null >"$1" 2>&1
  awk -v hz="$(getconf CLK_TCK)" '{ print ($14 + $15 + $16 + $17) / hz }' "/proc/$BASHPID/stat" >"$1.used"
  return "$status"
}
# took BEGAN FILE: what waits may run beside other things, what computes had better not.
took() { printf '%7.1f s, %6.1f s of CPU time' "$(seconds_since "$1")" "$(cat "$2")"; }

failed() {
  printf 'FAILED after %.1f s\n\n' "$(seconds_since "$3")"
  printf 'The step "%s" failed. The end of its log (%s):\n\n' "$1" "$2" >&2
  tail -n 40 "$2" >&2
  printf '\nFix the cause and run the same command again. It skips the work that is already done.\n' >&2
  exit 1
}

seconds_since() { awk -v from="$1" -v to="$EPOCHREALTIME" 'BEGIN { print to - from }'; }

# What a local node is compiled with, each with a sentence on how to get it.
NODE_TOOLCHAINS=(
  go "Install Go 1.27 or newer: https://go.dev/dl"
  jlink "Install a JDK 25: https://adoptium.net"
  mvn "Install Maven 3.10: https://maven.apache.org"
)
toolchains() { need "${BUILD_TOOLCHAINS[@]}"; }
toolchains_of_node() { need "${NODE_TOOLCHAINS[@]}"; }

# in_background NAME COMMAND...: begins what reports steps of its own beside the steps that follow, in a process group of its own, so that an
# interruption or a failure of the others ends it. wait_for_job NAME waits for it and shows what it reported; with the last one the script gets its own end
# back, which it must not change before.
declare -A aside=()
in_background() {
  local name=$1
  shift
  if ((${#aside[@]} == 0)); then
    own_end=$(trap -p EXIT)
    trap end_asides EXIT
  fi
  set -m
  { trap - EXIT && "$@"; } </dev/null >"$LOGS/$name.log" 2>&1 &
  aside[$name]=$!
  set +m
}
wait_for_job() {
  local failed=0
  if [ -n "${PROGRESS_S:-}" ]; then show_progress_of "${aside[$1]}"; fi
  wait "${aside[$1]}" || failed=1
  unset "aside[$1]"
  ((${#aside[@]})) || eval "${own_end:-trap - EXIT}"
  cat "$LOGS/$1.log"
  return "$failed"
}
# show_progress_of PID: until that process ends, prints every PROGRESS_S seconds which steps run, each with the last line of its log.
show_progress_of() {
  local shown=$SECONDS marker owner since title line
  while kill -0 "$1" 2>/dev/null; do
    sleep .2
    ((SECONDS - shown >= PROGRESS_S)) || continue
    shown=$SECONDS
    for marker in "$LOGS"/*.running; do
      # An interrupted run leaves its markers behind.
      if { read -r owner since title <"$marker" && kill -0 "$owner"; } 2>/dev/null; then
        # Maven prints colour codes even in batch mode.
        line=$(tail -n 1 "${marker%.running}" | sed 's/\r//g; s/\x1b\[[0-9;]*m//g; s/^ *//')
        printf '  %s, for %d s%.82s\n' "$title" $((EPOCHSECONDS - since)) "${line:+: $line}"
      fi
    done
  done
}
# What the script itself does at its end follows.
end_asides() {
  local status=$? name
  for name in "${!aside[@]}"; do kill -- "-${aside[$name]}" 2>/dev/null || true; done
  eval "set -- $own_end"
  # Restores $? for that trap, which may exit with it. The `&&` keeps `set -e` from ending this one.
  (exit "$status") && :
  eval "${3:-}"
}

# ready_for_node: begins everything that a local node is made of; a compiler of Go and one of Rust leave each other the cores that they cannot fill.
ready_for_node() {
  need "${BUILD_TOOLCHAINS[@]}" "${NODE_TOOLCHAINS[@]}"
  step "Debian packages" "$LOCAL/packages.sh" node
  in_background node node_parts
}
# At a low priority, so that Cargo soon reaches the server's last crates, which leave a core to these.
node_parts() {
  step "Kubernetes $KUBERNETES_VERSION, etcd and CoreDNS" nice -n 6 "$LOCAL/binaries.sh" kubernetes etcd coredns
  step "Images of ZooKeeper ${ZOOKEEPER_VERSIONS// /, }" nice -n 6 "$LOCAL/images.sh"
}

# ready_for_panel: the packages alone, where the clusters are somebody else's.
ready_for_panel() {
  toolchains
  step "Debian packages" "$LOCAL/packages.sh"
}
