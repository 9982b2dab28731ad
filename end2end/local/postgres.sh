#!/usr/bin/env bash
# postgres.sh up NAME | down NAME | stop NAME | crash NAME | start NAME | url NAME [DATABASE]
# A throw-away Postgres with its own data folder and Unix socket; the machine's own cluster is never touched. As wherever Postgres is rented, its
# databases belong to an ordinary role, `menagerie`; `postgres` is the superuser.
set -euo pipefail
. "$(dirname "$0")/lib.sh"
verb=$1 name=$2
shift 2
record=$STATE/postgres/$name

# Postgres refuses to run as root, and its user may have no way into the checkout: the data lies in a folder of its own under /var/tmp,
# whose short path also fits a socket's name. The checkout keeps only where that is.
folder() { cat "$record" 2>/dev/null; }
program() { readlink "$BIN/$1"; }
psql() { "$(program psql)" "$@"; }
as_owner() { if [ "$(id -u)" = 0 ]; then setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups -- "$@"; else "$@"; fi; }
url() { echo "postgres:///${1:-postgres}?host=$(folder)&user=menagerie"; }

# Each has an address of its own in 127/8, where it speaks TLS only, and only with whom its own authority has signed.
address() { cat "$(folder)/tls/address"; }

running() { [ -f "$(folder)/data/postmaster.pid" ] && as_owner "$(program pg_ctl)" -D "$(folder)/data" status >/dev/null 2>&1; }
start() {
  if running; then return; fi
  local tls
  tls=$(folder)/tls
  # Nothing here must outlive a power cut, and tests make a database each: no fsync.
  as_owner "$(program pg_ctl)" -D "$(folder)/data" -l "$(folder)/log" -w -t 60 start >/dev/null \
    -o "-c listen_addresses=$(address) -c unix_socket_directories=$(folder) -c fsync=off -c full_page_writes=off -c max_connections=200 -c shared_buffers=64MB \
      -c wal_level=minimal -c max_wal_senders=0 \
      -c ssl=on -c ssl_ca_file=$tls/ca.crt -c ssl_cert_file=$tls/server.crt -c ssl_key_file=$tls/server.key"
}
stop() { if running; then as_owner "$(program pg_ctl)" -D "$(folder)/data" -m fast -w stop >/dev/null; fi; }
# crash: ends all its processes without a checkpoint, so that the next start has to recover.
crash() { as_owner "$(program pg_ctl)" -D "$(folder)/data" -m immediate -w stop >/dev/null; }

# signed NAME ADDRESS: a key, and what the authority says of it.
signed() {
  openssl req -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj "/CN=$1" -keyout "$1.key" -out "$1.csr" 2>/dev/null
  openssl x509 -req -in "$1.csr" -CA ca.crt -CAkey ca.key -CAcreateserial -days 3650 -extfile <(echo "subjectAltName=IP:$2") -out "$1.crt" 2>/dev/null
}
tls() {
  local address number
  number=$(folder | cksum | cut -d ' ' -f 1)
  address=127.$((number % 200 + 20)).$((number / 200 % 250)).$((number / 50000 % 250 + 2))
  mkdir -p "$(folder)/tls"
  cd "$(folder)/tls"
  echo "$address" >address
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=authority -keyout ca.key -out ca.crt 2>/dev/null
  signed server "$address"
  signed menagerie "$address"
  printf '%s\n' 'local all all trust' 'hostssl all all 127.0.0.0/8 cert' >../data/pg_hba.conf
  if [ "$(id -u)" = 0 ]; then chown nobody server.key; fi
}

up() {
  "$REPO/end2end/services/programs.sh" postgres openssl
  PATH=$PATH:$BIN
  if [ ! -f "$(folder)/data/PG_VERSION" ]; then
    down
    mkdir -p "$STATE/postgres"
    mktemp -d "${MENAGERIE_POSTGRES_PARENT:-/var/tmp}/menagerie-pg.XXXX" >"$record"
    if [ "$(id -u)" = 0 ]; then chown nobody "$(folder)"; fi
    (cd / && as_owner "$(program initdb)" -D "$(folder)/data" -U postgres --auth=trust --encoding=UTF8 --locale=C.UTF-8 --no-sync >/dev/null)
  fi
  [ -d "$(folder)/tls" ] || (tls)
  (cd / && start)
  local server="postgres:///postgres?host=$(folder)&user=postgres"
  psql -qAt "$server" -c "select 1 from pg_roles where rolname = 'menagerie'" | grep -q 1 || psql -q "$server" -c 'create role menagerie login createdb'
}

down() {
  [ -f "$record" ] || return 0
  (cd / && stop)
  rm -rf "$(folder)"
  rm "$record"
  rmdir "$STATE/postgres" 2>/dev/null || true
}

case $verb in
  up | down) "$verb" ;;
  start | stop | crash) cd / && "$verb" ;;
  url) url "$@" ;;
  *) sed -n 2p "$0" >&2; exit 2 ;;
esac
