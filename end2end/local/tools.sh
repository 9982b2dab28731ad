#!/usr/bin/env bash
# tools.sh TOOL...: cargo-deny from conda-forge or crates.io into the cache, in a folder that carries the version; npm: what end2end's lock file names;
# python: what end2end/clients/requirements.txt names.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

# ready_made PROGRAM VERSION: conda-forge's build, where micromamba is installed.
ready_made() {
  local folder=$TOOLS/$1-$2
  [ -x "$folder/bin/$1" ] || { command -v micromamba >/dev/null && micromamba create --quiet --yes --prefix "$folder" --override-channels --channel conda-forge "$1=$2"; }
}

# A folder of its own that the last step marks as whole.
python() {
  [ -f "$PYTHON_TOOLS/.installed" ] && return
  rm -rf "$PYTHON_TOOLS"
  python3 -m venv "$PYTHON_TOOLS"
  "$PYTHON_TOOLS/bin/pip" install --quiet --disable-pip-version-check --requirement "$REPO/end2end/clients/requirements.txt"
  touch "$PYTHON_TOOLS/.installed"
}

for program in "$@"; do
  case $program in
    cargo-deny) ready_made cargo-deny "$CARGO_DENY_VERSION" || cargo_install cargo-deny "$CARGO_DENY_VERSION" ;;
    npm) PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD=1 npm_install "$REPO/end2end" ;; # The browser is Debian's.
    python) python ;;
    *) echo "unknown tool: $program" >&2; exit 2 ;;
  esac
done
