#!/usr/bin/env bash
# build.sh dev|release: the page as the server hands it out, into $SITE: pkg/menagerie.{js,wasm,css} and the assets.
# The steps: cargo, bindgen with splitting, the style sheets as one, and wasm-opt for a release.
set -euo pipefail
. "$(dirname "$0")/../scripts/lib.sh"
profile=${1:?dev or release}
part=$SITE.part
export PATH=$REPO/frontend/node_modules/.bin:$PATH # its wasm-opt before Debian's, which is too old and breaks the page

# menagerie-bindgen parts the program by what its functions refer to. The erasure must match .cargo/config.toml, or hydration fails.
rustflags='-C link-arg=--emit-relocs --cfg erase_components'
if [ "$profile" = release ]; then
  folder=wasm-release flags=(--profile wasm-release) bindgen_flags=(--optimize)
  npm_install "$REPO/frontend"
else
  folder=debug flags=() bindgen_flags=()
fi
# Cargo locks a target folder while it builds. The page shares no artifact with the server, so its own folder costs nothing.
wasm_target=$CARGO_TARGET_DIR/wasm
wasm=$wasm_target/wasm32-unknown-unknown/$folder/frontend.wasm

style() {
  # As the program itself joins them (server/src/http/assets/embedded.rs).
  sed -n 's/^@import "\(.*\)";$/\1/p' "$REPO/style/main.css" | (cd "$REPO/style" && xargs cat) >"$part/pkg/menagerie.css"
  cp -r "$REPO/style/assets/." "$part/"
}

# shrink: what only a release needs: compressed neighbours, so that the server does not compress at every request.
shrink() {
  local file
  find "$part" -type f \( -name '*.js' -o -name '*.wasm' -o -name '*.css' -o -name '*.svg' \) | while read -r file; do
    gzip -9 -k -f "$file"
    brotli -q 11 -k -f "$file"
  done
}

cd "$REPO"
[ -d "$(rustc --print target-libdir --target wasm32-unknown-unknown)" ] || rustup target add wasm32-unknown-unknown
# Uses the core that the page's last crates leave idle.
nice cargo build -p menagerie-bindgen &
bindgen_build=$!
trap 'kill "$bindgen_build" 2>/dev/null || true' EXIT
RUSTC_WORKSPACE_WRAPPER='' RUSTFLAGS=$rustflags cargo build -p frontend --lib --target wasm32-unknown-unknown --target-dir "$wasm_target" "${flags[@]}"
wait "$bindgen_build"
trap - EXIT

made_from=$(find "$wasm" style frontend/bindgen/src -type f -exec sha256sum {} + | sort | sha256sum)
[ "$(cat "$SITE/.made-from" 2>/dev/null)" = "$made_from" ] && exit 0
rm -rf "$part"
mkdir -p "$part/pkg"
"$CARGO_TARGET_DIR/debug/menagerie-bindgen" "${bindgen_flags[@]}" "$wasm" "$part/pkg"
style
if [ "$profile" = release ]; then shrink; fi
echo "$made_from" >"$part/.made-from"
rm -rf "$SITE"
mv "$part" "$SITE"
ls -l "$SITE/pkg"
