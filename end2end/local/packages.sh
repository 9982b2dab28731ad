#!/usr/bin/env bash
# packages.sh [node|tests]: the Debian packages that the panel and its Postgres need, and those of a local node or of the tests. Installs only what lacks.
set -euo pipefail
packages=(postgresql curl openssl ca-certificates git gcc libc6-dev pkg-config make brotli)
case ${1:-} in
  node) packages+=(containerd crun containernetworking-plugins iptables conntrack socat iproute2 kmod procps tini inotify-tools util-linux busybox-static bash) ;;
  tests) packages+=(chromium-headless-shell fonts-wqy-zenhei python3-venv) ;;
esac
missing=()
for package in "${packages[@]}"; do
  dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q '^install ok installed' || missing+=("$package")
done
((${#missing[@]})) || exit 0

[ "$(id -u)" = 0 ] || { echo "run as root, or install yourself: apt-get install ${missing[*]}" >&2; exit 1; }
export DEBIAN_FRONTEND=noninteractive
install() { apt-get -o DPkg::Lock::Timeout=600 install -y --no-install-recommends "${missing[@]}"; }
# The list may be old or absent on a fresh machine: fetched only where the first try says so.
install || { apt-get update && install; }
