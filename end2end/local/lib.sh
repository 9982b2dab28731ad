# shellcheck shell=bash
# lib.sh, sourced by every script here: where things are kept, which versions, what must be there. It does nothing by itself.
LOCAL=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/lib.sh
. "$LOCAL/../../scripts/lib.sh"
. "$LOCAL/versions.env"

# What is slow to make and the same for every checkout lives outside the tree, in folders that carry the version (or a digest of what they are made from).
NODE_BIN=$MENAGERIE_CACHE/node-k$KUBERNETES_VERSION-e$ETCD_VERSION-d$COREDNS_VERSION
OPERATORS=$MENAGERIE_CACHE/operators-p$PRAVEGA_OPERATOR_VERSION
IMAGES=$MENAGERIE_CACHE/images-$({ echo "$ZOOKEEPER_VERSIONS $PACKAGE_TAGS"; find "$LOCAL/images.sh" "$LOCAL/images" "$REPO/deploy/package/oci.sh" -type f | sort | xargs cat; } | sha256sum | cut -c1-12).tar
ALERTMANAGER=$TOOLS/alertmanager
PYTHON_TOOLS=$TOOLS/python-$(sha256sum <"$REPO/end2end/clients/requirements.txt" | cut -c1-12)

# What runs keeps its state in the checkout: one folder a name.
STATE=$REPO/.local
BIN=$STATE/bin # links made by end2end/services/programs.sh

# attempt COMMAND...: runs it in a subshell up to its first failure, and sets `status`. Never call it as a condition, where `set -e` has no effect.
attempt() {
  set +e
  # With the trap, the subshell waits for a program that is still stopping.
  (set -e; trap 'exit 143' TERM; "$@")
  status=$?
  set -e
}

# until_ok SECONDS COMMAND...: tries five times a second until the command succeeds.
until_ok() {
  local tries=$(($1 * 5)) said
  shift
  for _ in $(seq "$tries"); do
    said=$("$@" 2>&1) && return
    sleep .2
  done
  printf 'timed out waiting for: %s\n%s\n' "$*" "$said" >&2
  return 1
}

# binary NAME: the program as the chosen profile builds it.
binary() {
  local folder=debug
  if [ "${MENAGERIE_PROFILE:-dev}" = release ]; then folder=release; fi
  echo "$CARGO_TARGET_DIR/$folder/$1"
}
