#!/usr/bin/env bash
# all.sh [PART...]: every test, in parts. Needs root.
#
# Without arguments it runs the parts that haven't passed yet, so it resumes after a failure or an interruption. Once all have passed, the
# next run starts over. A pass counts for a day, or until the commit changes if that is later. Named parts always run.
set -euo pipefail
# shellcheck source=end2end/tiers/lib.sh
. "$(dirname "$0")/lib.sh"
PASSED=$STATE/test-all
PARTS=(fast static crates external keycloak cluster-1 cluster-2 cluster-3 exclusive audit browser clients packages chart lone incidents chaos bench exhaustive)
export MENAGERIE_DEMO=e2e

# packages: opens everything that people download, and runs the programs in it.
packages() {
  local folder
  folder=$(mktemp -d)
  "$REPO/deploy/package/dist.sh" dev
  (cd dist && sha256sum --check --quiet SHA256SUMS && tar -xzf menagerie-*-linux-*.tar.gz -C "$folder" && dpkg-deb -x menagerie_*.deb "$folder")
  "$folder/usr/bin/menagerie" --version
  env "$folder"/menagerie-*/menagerie completion bash | bash
  "$SERVICES/programs.sh" helm
  "$BIN/helm" lint dist/menagerie-*.tgz
  tar -xOf dist/menagerie-*-image-*.tar ./index.json | grep -F library/menagerie:
  rm -r "$folder"
}

# chaos: the short form of `make chaos`, with the same operations and faults each time. What has begun after two minutes still comes to its end.
chaos() {
  export MENAGERIE_CHAOS_INDEX=$((FIRST_NODE_INDEX + 4))
  SEED=${SEED:-1} ROUNDS=7 "$TIERS/fast.sh" chaos
  "$TIERS/cluster.sh" chaos
  SEED=${SEED:-1} OPERATIONS=20 KILLS=8 MINUTES=2 "$LOCAL/chaos.sh" run --ensembles own,others --each 2
}

# crates: each library alone. In a build of the workspace, a crate also gets the features that only other crates ask for.
crates() {
  local manifest
  for manifest in app/*/Cargo.toml server/*/Cargo.toml; do timed "${manifest%/*}" cargo test --quiet --manifest-path "$manifest"; done
  timed app cargo test --quiet -p app --features ssr
}

# exhaustive: the ignored unit tests, which search millions of states. Optimized, in a profile of their own.
exhaustive() { cargo test --profile exhaustive -p menagerie-model -p menagerie-planner --lib -- --ignored; }

run_part() {
  case $1 in
    fast) "$TIERS/fast.sh" all ;;
    static) "$TIERS/static.sh" all ;;
    external) "$TIERS/fast.sh" external ;;
    keycloak) "$SERVICES/keycloak.sh" "$TIERS/fast.sh" keycloak ;;
    cluster-*) "$TIERS/cluster.sh" test --partition "count:${1#cluster-}/3" ;;
    exclusive | audit | chart | lone | incidents) "$TIERS/cluster.sh" "$1" ;;
    browser) "$TIERS/browser.sh" test ;;
    clients) "$TIERS/browser.sh" clients ;;
    bench) "$LOCAL/bench.sh" smoke ;;
    crates | packages | chaos | exhaustive) "$1" ;;
  esac
}

# stop_unused NEXT_PART: two environments at once starve each other on a small machine.
stop_unused() {
  if [[ " ${started[*]} " =~ \ (cluster-.|exclusive)\  && ! $1 =~ ^(cluster-.|exclusive)$ ]]; then "$TIERS/cluster.sh" down; fi
  if [[ " ${started[*]} " =~ \ (browser|clients)\  && ! $1 =~ ^(browser|clients)$ ]]; then "$TIERS/browser.sh" down; fi
}
clean_up() { stop_unused none; }
started=()

# expire_passes: a run may go on after a fix, but an old pass says nothing about today's code.
expire_passes() {
  local pass
  while read -r pass; do
    grep -qF "at $(git describe --always --dirty) " "$pass" || rm "$pass"
  done < <(find "$PASSED" -type f -mtime +0)
}

pending_parts() {
  local part
  for part in "${PARTS[@]}"; do [ -f "$PASSED/$part" ] || echo "$part"; done
}

for part in "$@"; do
  [[ " ${PARTS[*]} " = *" $part "* ]] || { echo "There is no part called $part. These are the parts: ${PARTS[*]}" >&2; exit 2; }
done
mkdir -p "$PASSED"
expire_passes
if [ $# = 0 ] && [ -z "$(pending_parts)" ]; then rm -rf "$PASSED" "$AUDIT_LOGS"; fi
chosen=("$@")
if [ $# = 0 ]; then mapfile -t chosen < <(pending_parts); fi
mkdir -p "$PASSED"

failed=()
for part in "${chosen[@]}"; do
  stop_unused "$part"
  started+=("$part")
  rm -f "$PASSED/$part"
  start=$SECONDS commit=$(git describe --always --dirty)
  printf '\n==== Part %s\n' "$part"
  attempt run_part "$part"
  if [ "$status" = 0 ]; then echo "passed at $commit in $((SECONDS - start)) s" >"$PASSED/$part"; else failed+=("$part"); fi
done

echo
for part in "${PARTS[@]}"; do
  result='not run'
  if [[ " ${failed[*]} " = *" $part "* ]]; then result=FAILED; fi
  printf '%-12s %s\n' "$part" "$(cat "$PASSED/$part" 2>/dev/null || echo "$result")"
done
[ ${#failed[@]} = 0 ]
