# shellcheck shell=bash
# lib.sh: the folders and functions that building, packaging and testing share. Sourcing it runs nothing.
# shellcheck disable=SC2034 # The scripts that source this file use its variables.
REPO=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

# What is slow to make and the same for every checkout lives outside the tree, in folders named after its version or digest.
MENAGERIE_CACHE=${MENAGERIE_CACHE:-$HOME/.cache/menagerie}
TOOLS=$MENAGERIE_CACHE/tools

# The same folder as plain `cargo` and editors use. `cargo leptos` empties target/site at every start, so the page has another.
export CARGO_TARGET_DIR=${CARGO_TARGET_DIR:-$REPO/target}
SITE=$CARGO_TARGET_DIR/page
# Lets the allocator of rustc use huge pages, which saves it page faults.
export MALLOC_CONF=${MALLOC_CONF:-thp:always,metadata_thp:always}
# The server with the tools for tests. They add no feature to its dependencies, so this selection and plain `cargo` share every build.
# Tests turn on `fixtures`. A build without it would compile the server's largest crates a second time.
NATIVE_CRATES=(--workspace --exclude frontend --exclude menagerie-bindgen --features menagerie-state/fixtures)

BUILD_TOOLCHAINS=(
  cargo "Install Rust 1.100 or newer with rustup: https://rustup.rs"
  node "Install Node 26 or newer: https://nodejs.org"
  npm "Install npm, which comes with Node: https://nodejs.org"
)

# need PROGRAM HOW [PROGRAM HOW...]: stops if any of the programs is missing, with a sentence for each on how to get it.
need() {
  local missing=''
  while (($#)); do
    command -v "$1" >/dev/null || missing+="$1 is missing. $2"$'\n'
    shift 2
  done
  [ -n "$missing" ] || return 0
  printf %s "$missing" >&2
  exit 1
}

# cargo_install CRATE VERSION: builds the crate's program into $TOOLS/CRATE-VERSION/bin, unless it is there.
# A debug build takes a fraction of the time, and these tools are fast enough in it.
cargo_install() {
  local folder=$TOOLS/$1-$2
  if [ -x "$folder/bin/$1" ]; then return; fi
  CARGO_PROFILE_DEV_DEBUG=0 RUSTC_WORKSPACE_WRAPPER='' RUSTFLAGS='' CARGO_TARGET_DIR=$TOOLS/target \
    cargo install --debug --locked "$1" --version "$2" --root "$folder"
}

# npm_install FOLDER: runs `npm ci` there, unless the installed packages match the lock file.
npm_install() {
  if cmp -s "$1/package-lock.json" "$1/node_modules/.installed"; then return; fi
  (cd "$1" && npm ci --no-audit --no-fund)
  cp "$1/package-lock.json" "$1/node_modules/.installed"
}
