#!/usr/bin/env bash
# fuzz.sh [TARGET...]: fuzzes the parsers one after the other, each for MINUTES (10). Corpus and findings stay in .local/fuzz.
set -euo pipefail
cd "$(dirname "$0")/../.."
STATE=$PWD/.local/fuzz
DECODERS=server/zookeeper/src/decode

# seed_from_literals FOLDER FILE...: writes each string in the files' unit tests to a file of its own.
seed_from_literals() {
  sed -sn '/^#\[cfg(test)\]/,$p' "${@:2}" | grep -oP '"\K([^"\\]|\\.)*(?=")' | grep '[/:]' | sort -u |
    split --lines=1 --suffix-length=3 --filter="tr -d '\n' >\"\$FILE\"" - "$1/"
}

# seed_decoders FOLDER: pairs each fixture with the path that the unit tests give it.
seed_decoders() {
  local path name
  sed -n 's|.*"\(/[^"]*\)", include_str!("fixtures/\([^"]*\)").*|\1 \2|p' "$DECODERS/tests.rs" | while read -r path name; do
    {
      echo "$path"
      if [[ $name = *.hex ]]; then tr a-f A-F <"$DECODERS/fixtures/$name" | basenc --base16 --decode; else cat "$DECODERS/fixtures/$name"; fi
    } >"$1/$name"
  done
  { echo /a; cat "$DECODERS/fixtures/bookkeeper-2.txt"; } >"$1/bookkeeper-2.txt"
  { echo /a; gzip --no-name <"$DECODERS/fixtures/kafka-broker.json"; } >"$1/gzip"
}

# seed TARGET FOLDER
seed() {
  case $1 in
    paths) seed_from_literals "$2" app/model/src/znodes/path.rs app/view/src/znodes/pasted.rs ;;
    acls) seed_from_literals "$2" app/model/src/znodes/acl.rs app/view/src/znodes/change/acl_text.rs ;;
    import_files)
      cp -r server/tests/samples/import/. "$2"
      gzip -dc "$2/zoonavigator-export.gz" >"$2/zoonavigator-export.json"
      echo '{"path":"/a","text":"b","acl":["world:anyone:r"],"sequence":1}' >"$2/lines.json"
      ;;
    four_letter) cp server/zookeeper/src/fixtures/*.txt "$2" ;;
    logs)
      cp server/zookeeper/src/fixtures/log/* "$2"
      seed_from_literals "$2" server/zookeeper/src/log/*.rs
      ;;
    decoders) seed_decoders "$2" ;;
    data_files)
      cp server/datadir/fixtures/recorded/3.9.4/version-2/* "$2"
      # The first transaction of each log, without the file's header and the record's checksum and length.
      for log in "$2"/log.*; do dd if="$log" of="$log.transaction" bs=1 skip=28 count=200 status=none; done
      ;;
  esac
}

command -v cargo-fuzz >/dev/null || cargo install --locked cargo-fuzz
targets=("$@")
if [ $# = 0 ]; then mapfile -t targets < <(cargo fuzz list --fuzz-dir end2end/fuzz); fi

# Starts from the workspace's lock file, so that the fuzzed versions are the released ones.
cp Cargo.lock end2end/fuzz/
# Unoptimized, to keep the build short. Our code has no `unsafe`, and without a sanitizer stable Rust is enough.
options=(--fuzz-dir end2end/fuzz --dev --sanitizer none --target-dir "${CARGO_TARGET_DIR:-$PWD/target/fuzz}")

failed=()
for target in "${targets[@]}"; do
  rm -rf "$STATE/seeds/$target"
  mkdir -p "$STATE"/{corpus,seeds,findings}/"$target"
  seed "$target" "$STATE/seeds/$target"
  cargo fuzz run "${options[@]}" "$target" "$STATE"/{corpus,seeds}/"$target" -- -artifact_prefix="$STATE/findings/$target/" \
    -max_total_time=$((${MINUTES:-10} * 60)) -max_len=4096 -timeout=10 -rss_limit_mb=1024 -malloc_limit_mb=64 -print_final_stats=1 ||
    failed+=("$target")
done
[ ${#failed[@]} = 0 ] || { echo "Failed: ${failed[*]}. The inputs are in $STATE/findings." >&2; exit 1; }
