#!/usr/bin/env bash
# image.sh PROGRAM ARCHIVE NAME...: the panel's image as an OCI archive, under each name: the program, the C library, and the certificates by which public databases
# and clusters are known. No shell, not root. Needs no Docker; `docker load`, `podman load`, `skopeo copy oci-archive:` and `ctr images import` read it.
set -euo pipefail
. "$(dirname "$0")/../../scripts/lib.sh"
program=$1 archive=$2
shift 2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. "$REPO/deploy/package/oci.sh"

root=$work/root
mkdir -p "$root/etc/ssl/certs"
mkdir -m 1777 "$root/tmp"
ldd "$program" | copy_linked "$root"
cp /etc/ssl/certs/ca-certificates.crt "$root/etc/ssl/certs/"
echo 'menagerie:x:65532:65532::/:' >"$root/etc/passwd"
echo 'menagerie:x:65532:' >"$root/etc/group"
echo 'hosts: files dns' >"$root/etc/nsswitch.conf"
mkdir "$work/program"
install "$program" "$work/program/menagerie"

user=65532:65532
for name in "$@"; do image "$name" '"/menagerie"' '"serve"' / 'PATH=/ "MENAGERIE_LISTEN=[::]:8080"' "$root" "$work/program"; done
mkdir -p "$(dirname "$archive")"
archive "$archive"
