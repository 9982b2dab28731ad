#!/usr/bin/env bash
# binaries.sh PART...: kubernetes, etcd and coredns make a node; dex (OpenID Connect), alertmanager and nginx are for tests. Those that no
# package has are built from their Go modules into the cache, unless they can be had ready: with DOWNLOAD=yes from where the projects publish them, else Kubernetes from
# conda-forge where micromamba is installed. Each program is built under a temporary name and renamed when complete, so an interrupted run goes on where it stopped.
set -euo pipefail
. "$(dirname "$0")/lib.sh"
[[ $* =~ ^(nginx|alertmanager)$ ]] || need go "Install Go 1.27 or newer: https://go.dev/dl"
mkdir -p "$NODE_BIN"
# The compiler's memory is cheap and its time is not; debug information would be stripped again. Both together take an eighth off.
export CGO_ENABLED=0 GOFLAGS=-buildvcs=false GOGC=400
# Without inlining, Go compiles a quarter faster. Only Kubernetes does enough work in the tests to need it.
gcflags='-dwarf=false -l'
programs="kubectl kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy"

# `go install k8s.io/kubernetes/...` refuses because of the replace directives in its go.mod; a module with the same replaces does not.
kubernetes() {
  local version=$KUBERNETES_VERSION gcflags=-dwarf=false own_mod flags program
  built "$programs" && return
  own_mod=$(go mod download -json "k8s.io/kubernetes@v$version" | sed -n 's/.*"GoMod": "\(.*\)",/\1/p')
  {
    printf 'module local/kubernetes\n\ngo 1.25.0\n\nrequire k8s.io/kubernetes v%s\n\nreplace (\n' "$version"
    sed -n 's#^\s*\(k8s\.io/[a-z-]*\) => \./staging.*#\1#p' "$own_mod" | sort -u | sed "s#.*#\t& => & v0.${version#*.}#"
    echo ')'
  } >go.mod
  # shellcheck disable=SC2046
  imports $(printf 'k8s.io/kubernetes/cmd/%s ' $programs)
  go mod tidy
  flags="-X k8s.io/component-base/version.gitVersion=v$version -X k8s.io/component-base/version.gitMajor=${version%%.*}"
  flags+=" -X k8s.io/component-base/version.gitMinor=$(cut -d. -f2 <<<"$version") -X k8s.io/client-go/pkg/version.gitVersion=v$version"
  for program in $programs; do compile "$program" "k8s.io/kubernetes/cmd/$program" "$flags"; done
}

etcd() {
  built etcd && return
  printf 'module local/etcd\n\ngo 1.27.0\n\nrequire go.etcd.io/etcd/server/v3 v%s\n' "$ETCD_VERSION" >go.mod
  imports go.etcd.io/etcd/server/v3
  go mod tidy
  compile etcd go.etcd.io/etcd/server/v3
}

coredns() {
  built coredns && return
  printf 'module local/coredns\n\ngo 1.27.0\n\nrequire github.com/coredns/coredns v%s\n' "$COREDNS_VERSION" >go.mod
  cp "$LOCAL/node/coredns.go" main.go
  go mod tidy
  compile coredns .
}

# Its module asks for a newer compiler than it needs, so a copy that does not is built. It is the provider by which the company's sign-in is tried.
dex() {
  built "dex-$DEX_VERSION" && return
  local commit=${DEX_VERSION#0.0.0-} zip
  # It is downloaded all the same.
  zip=$({ go mod download -json "github.com/dexidp/dex@v$DEX_VERSION" || true; } | sed -n 's/.*"Zip": "\(.*\)",/\1/p')
  python3 -m zipfile -e "$zip" .
  cd "github.com/dexidp/dex@v$DEX_VERSION"
  sed -i "s/^go 1\..*/go 1.27.0/; /^tool /d; /^replace .*api/d; s#\(dexidp/dex/api/v2\) v.*#\1 v2.4.1-0.$commit#" go.mod
  GOFLAGS="$GOFLAGS -mod=mod" compile "dex-$DEX_VERSION" ./cmd/dex
}

# Debian's, with the templates that it reads at its start.
alertmanager() {
  [ -d "$ALERTMANAGER" ] && return
  rm -rf "$ALERTMANAGER.part"
  mkdir -p "$TOOLS"
  from_debian "$ALERTMANAGER.part" prometheus-alertmanager
  mv "$ALERTMANAGER.part" "$ALERTMANAGER"
}

# The proxy that a sub-path is tried behind.
nginx() {
  built nginx && return
  from_debian . nginx
  cd usr/sbin
  keep nginx
}

# from_debian FOLDER PACKAGE...: unpacked there and not installed, which would start them as services.
from_debian() {
  local package
  apt-get download "${@:2}" || { apt-get update && apt-get download "${@:2}"; }
  for package in *.deb; do dpkg-deb -x "$package" "$1"; done
}

# from_conda PACKAGE...: goes into the folder of their programs.
from_conda() {
  micromamba create --quiet --yes --prefix "$PWD/conda" --override-channels --channel conda-forge --no-deps "$@"
  cd conda/bin
}

# Where they publish; a mirror with the same folders can stand in.
KUBERNETES_RELEASES=${KUBERNETES_RELEASES:-https://dl.k8s.io}
GITHUB_RELEASES=${GITHUB_RELEASES:-https://github.com}
case $(uname -m) in aarch64) architecture=arm64 ;; *) architecture=amd64 ;; esac

download_kubernetes() {
  local program
  for program in $programs; do
    if built "$program"; then continue; fi
    fetch "$KUBERNETES_RELEASES/v$KUBERNETES_VERSION/bin/linux/$architecture/$program" .sha256
    keep "$program"
  done
}
download_etcd() {
  local release=$GITHUB_RELEASES/etcd-io/etcd/releases/download/v$ETCD_VERSION name=etcd-v$ETCD_VERSION-linux-$architecture
  if built etcd; then return; fi
  fetch "$release/$name.tar.gz" /../SHA256SUMS
  tar -xzf "$name.tar.gz" --strip-components 1 "$name/etcd"
  keep etcd
}
download_coredns() {
  local release=$GITHUB_RELEASES/coredns/coredns/releases/download/v$COREDNS_VERSION name=coredns_${COREDNS_VERSION}_linux_$architecture.tgz
  if built coredns; then return; fi
  fetch "$release/$name" .sha256
  tar -xzf "$name" coredns
  keep coredns
}
# fetch URL SUMS: a file, which has to be the one that is named beside it: in a file of its own, or in a list of all.
fetch() {
  local name=${1##*/} sums=$1$2
  curl -fsSL --retry 3 -o "$name" "$1"
  curl -fsSL --retry 3 "$sums" | grep -qF "$(sha256sum "$name" | cut -d ' ' -f 1)" || { echo "$1 does not match its checksum" >&2; return 1; }
}
keep() {
  install -m 755 "$1" "$NODE_BIN/.$1"
  mv "$NODE_BIN/.$1" "$NODE_BIN/$1"
}

conda_kubernetes() {
  local program
  if built "$programs"; then return; fi
  from_conda kubernetes-{server,node,client}="$KUBERNETES_VERSION"
  for program in $programs; do keep "$program"; done
}

# ready_made PART: names the function that brings it without compiling, if there is one.
ready_made() {
  if [ "${DOWNLOAD:-}" = yes ]; then declare -F "download_$1"; else command -v micromamba >/dev/null && declare -F "conda_$1"; fi
}

built() { for program in $1; do [ -x "$NODE_BIN/$program" ] || return 1; done; }

# imports PACKAGE...: a file that names the packages, so that `go mod tidy` resolves what they need.
imports() { { printf '//go:build tools\n\npackage tools\n\nimport (\n'; printf '\t_ "%s"\n' "$@"; echo ')'; } >tools.go; }

# compile NAME PACKAGE [LDFLAGS]
compile() {
  [ -x "$NODE_BIN/$1" ] && return
  echo "Compiling $1"
  go build -trimpath -gcflags="all=$gcflags" -ldflags="-s -w ${3:-}" -o "$NODE_BIN/.$1" "$2"
  mv "$NODE_BIN/.$1" "$NODE_BIN/$1"
}

# Another version of one program is no reason to compile the others again.
for same in "$MENAGERIE_CACHE"/node-*{"-e$ETCD_VERSION"-*/etcd,"-d$COREDNS_VERSION/coredns","/dex-$DEX_VERSION"}; do
  if [ -x "$same" ] && ! built "${same##*/}"; then ln "$same" "$NODE_BIN/"; fi
done

for part in "$@"; do
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  if bring=$(ready_made "$part"); then
    # Not as a condition, where a failure would not end it.
    set +e
    (set -e; cd "$work"; "$bring")
    [ $? = 0 ] || echo "$part could not be downloaded and is compiled" >&2
    set -e
  fi
  (cd "$work"; "$part")
  rm -rf "$work"
done
