#!/usr/bin/env bash
# postgres-image.sh ARCHIVE NAME: this machine's Postgres as an OCI archive that does with its variables what the official image was seen to do, for tests of
# the chart's small Postgres.
set -euo pipefail
. "$(dirname "$0")/lib.sh"
archive=$1 name=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. "$REPO/deploy/package/oci.sh"

version=$(find /usr/lib/postgresql -mindepth 1 -maxdepth 1 -printf '%f\n' | sort -n | tail -n 1)
programs=/usr/lib/postgresql/$version
root=$work/root
mkdir -p "$root"/{bin,etc,usr/share/postgresql,var/lib/postgresql/data} "$root$programs"
mkdir -m 1777 "$root/tmp"
cp /bin/busybox "$root/bin/"
for tool in sh cat mkdir rm; do ln -s busybox "$root/bin/$tool"; done
cp -r "$programs"/{bin,lib} "$root$programs/"
rm -r "$root$programs"/lib/{llvmjit*,bitcode,pgxs} # a compiler of queries, larger than the rest
cp -r "/usr/share/postgresql/$version" "$root/usr/share/postgresql/"
cp -rL /usr/share/zoneinfo "$root/usr/share/"
find "$root$programs/bin/"{postgres,initdb} "$root$programs/lib" -maxdepth 1 -type f -exec ldd {} + 2>/dev/null | sort -u -k 1,1 | copy_linked "$root"
echo 'postgres:x:999:999::/var/lib/postgresql:/bin/sh' >"$root/etc/passwd"

cat >"$root/start" <<'SCRIPT'
#!/bin/sh
set -e
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  mkdir -p "$PGDATA"
  printf '%s' "$POSTGRES_PASSWORD" >/tmp/password
  initdb -D "$PGDATA" -U "$POSTGRES_USER" --pwfile=/tmp/password --auth-local=trust --auth-host=scram-sha-256 -E UTF8 --locale=C
  rm /tmp/password
  echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
  echo "create database \"$POSTGRES_DB\"" | postgres --single -D "$PGDATA" postgres
fi
exec postgres -D "$PGDATA" -c listen_addresses='*' -c unix_socket_directories=/tmp
SCRIPT
chmod 755 "$root/start"
image "$name" '"/start"' '' / "PATH=/bin:$programs/bin" "$root"
archive "$archive"
