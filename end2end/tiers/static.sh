#!/usr/bin/env bash
# static.sh all | scripts | manual: the static checks beside clippy. `scripts` lints shell, Python, TypeScript and workflows; `manual` builds the book and checks links; `all` adds dependencies and queries.
set -euo pipefail
# shellcheck source=end2end/tiers/lib.sh
. "$(dirname "$0")/lib.sh"
PATH=$BIN:$REPO/end2end/node_modules/.bin:$PATH

# checked_files PATTERN...: lists the files that match, committed or not, without those in unchecked.txt.
checked_files() {
  git ls-files --cached --others --exclude-standard -- "$@" | grep -vxFf "$TIERS/unchecked.txt" | while read -r file; do
    if [ -f "$file" ]; then echo "$file"; fi
  done || true
}

# check TITLE PATTERNS COMMAND...: runs the command on the checked files that match the space-separated patterns.
check() {
  local patterns files
  read -ra patterns <<<"$2"
  mapfile -t files < <(checked_files "${patterns[@]}")
  if ((${#files[@]})); then timed "$1 (${#files[@]} files)" "${@:3}" "${files[@]}"; else echo "$1: no files to check"; fi
}

# check_builds_stand_alone: fails if building the page or packaging a release names anything in this folder.
check_builds_stand_alone() {
  if git --no-pager grep --untracked -n end2end -- scripts frontend deploy/package Dockerfile .github/workflows/release.yml; then
    echo "Building and packaging must not use end2end/. Move what they share with it to scripts/." >&2
    return 1
  fi
}

scripts() {
  # Without git there would be no files, and every check would pass.
  git rev-parse --git-dir >/dev/null
  timed "Builds don't use end2end/" check_builds_stand_alone
  timed "Linters" "$SERVICES/programs.sh" shellcheck ruff mypy actionlint
  timed "npm packages" "$LOCAL/tools.sh" npm
  timed "Editor packages" npm --prefix frontend/editor ci --ignore-scripts --no-audit --no-fund
  timed "Editor bundle matches its source" npm --prefix frontend/editor run --silent check
  check shellcheck '*.sh .ci/run' shellcheck --external-sources
  check actionlint '.github/workflows/*.yml' actionlint
  check ruff '*.py' ruff check --no-cache
  check eslint '*.ts *.mjs' eslint --config end2end/eslint.config.mjs --max-warnings 0
  # Types are checked in source only, not in tests.
  check mypy '*.py :!*/tests/*' mypy --strict --python-version "$(cat .python-version)" --cache-dir /dev/null
  check tsc '*.ts :!*/tests/*' tsc --noEmit --strict --skipLibCheck --target esnext --module esnext --moduleResolution bundler --typeRoots end2end/node_modules/@types
}

# check_summary: fails if a page is missing from the table of contents, and so from the book.
check_summary() {
  local page status=0
  while read -r page; do
    if ! grep -qF "](${page#docs/})" docs/SUMMARY.md; then
      echo "docs/SUMMARY.md doesn't list $page" >&2
      status=1
    fi
  done < <(checked_files 'docs/*.md' ':!docs/SUMMARY.md')
  return "$status"
}

manual() {
  local lychee=(lychee --offline --include-fragments --no-progress)
  timed "mdBook and lychee" "$SERVICES/programs.sh" mdbook lychee
  timed "Every page is in the manual" check_summary
  timed "Manual, in target/manual" mdbook build
  # In the book, a link to a file outside docs/ fails too. The links of the 404 page need a web server.
  timed "Links in the manual" "${lychee[@]}" --exclude-path '404\.html$' 'target/manual/**/*.html'
  check "Links in Markdown" '*.md' "${lychee[@]}"
}

all() {
  scripts
  manual
  timed "Licences, sources and bans" "$LOCAL/deny.sh"
  timed "Clippy: wasm splitter" cargo clippy -p menagerie-bindgen -- -D warnings
  timed "Offline query data" "$LOCAL/sqlx.sh" check
}

case ${1:-} in
  all | scripts | manual) "$1" ;;
  *) sed -n 2p "$0" >&2; exit 2 ;;
esac
