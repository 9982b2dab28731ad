#!/usr/bin/env bash
# operators.sh [NODE]: the image of the pravega ZooKeeper operator, built from its Go module into the cache, with the CRD that lies in the module's own
# folder; and onto the node, if one is named. The archive gets its name when it is complete, so an interrupted run begins again.
set -euo pipefail
. "$(dirname "$0")/lib.sh"
load() { [ -z "${1:-}" ] || "$LOCAL/node.sh" in "$1" ctr -n k8s.io images import - <"$OPERATORS/images.tar" >/dev/null; }
if [ -f "$OPERATORS/images.tar" ]; then load "$@"; exit; fi
need go "Install Go 1.27 or newer: https://go.dev/dl"
module=github.com/pravega/zookeeper-operator
mkdir -p "$OPERATORS"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export CGO_ENABLED=0 GOFLAGS='-buildvcs=false -mod=mod' GOGC=400 # see binaries.sh

# `go install module@version` asks for the list of all versions, which a mirror may refuse; a module that requires the one version does not.
printf 'module local/zookeeper-operator\n\ngo 1.21\n\nrequire %s v%s\n' "$module" "$PRAVEGA_OPERATOR_VERSION" >go.mod
go mod download "$module"
folder=$(go list -m -f '{{.Dir}}' "$module")
cat "$folder/go.sum" >>go.sum

mkdir -p operator/bin
go build -trimpath -gcflags='all=-dwarf=false -l' -ldflags='-s -w' -o operator/bin/zookeeper-operator "$module"
cat "$folder/config/crd/bases/zookeeper.pravega.io_zookeeperclusters.yaml" >"$OPERATORS/zookeeperclusters.yaml"

. "$REPO/deploy/package/oci.sh"
# The second name is the one that the platform's package makes of a registry and a project.
for name in "docker.io/local/zookeeper-operator:$PRAVEGA_OPERATOR_VERSION" saola.local/middleware/zookeeper-operator:v1.3.0; do
  image "$name" '' '"zookeeper-operator"' / "PATH=/bin" "$work/operator"
done
archive "$OPERATORS/.images.tar"
mv "$OPERATORS/.images.tar" "$OPERATORS/images.tar"
load "$@"
