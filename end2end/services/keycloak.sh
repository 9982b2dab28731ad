#!/usr/bin/env bash
# keycloak.sh COMMAND...: runs the command beside an empty Keycloak on loopback, whose URL is in MENAGERIE_TEST_KEYCLOAK.
#
# The administrator is `admin` with the password `admin`. The log is .local/log/keycloak.txt.
set -euo pipefail
# shellcheck source=end2end/local/lib.sh
. "$(dirname "$0")/../local/lib.sh"
PATH=$BIN:$PATH
KEYCLOAK=$MENAGERIE_CACHE/keycloak/$KEYCLOAK_VERSION
LOG=$STATE/log/keycloak.txt
ADDRESS=127.$((RANDOM % 250 + 1)).$((RANDOM % 250)).253
# The flags favour a quick start over throughput.
export JAVA_OPTS='-Xmx768m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8'

install() {
  echo "Installing Keycloak $KEYCLOAK_VERSION with Maven" >&2
  mkdir -p "$KEYCLOAK"
  mvn -q -B dependency:copy -Dartifact="org.keycloak:keycloak-quarkus-dist:$KEYCLOAK_VERSION:tar.gz" -DoutputDirectory="$KEYCLOAK" >&2
  tar -xzf "$KEYCLOAK"/*.tar.gz -C "$KEYCLOAK" --strip-components=1
  rm "$KEYCLOAK"/*.tar.gz
  "$KEYCLOAK/bin/kc.sh" build --db=dev-mem >&2
  touch "$KEYCLOAK/complete"
}

is_ready() { curl --silent --fail --noproxy '*' --output /dev/null "$MENAGERIE_TEST_KEYCLOAK/realms/master"; }

[ $# != 0 ] || { sed -n 2p "$0" >&2; exit 2; }
"$(dirname "$0")/programs.sh" java mvn
[ -f "$KEYCLOAK/complete" ] || install

mkdir -p "$STATE/log"
KC_BOOTSTRAP_ADMIN_USERNAME=admin KC_BOOTSTRAP_ADMIN_PASSWORD=admin "$KEYCLOAK/bin/kc.sh" start --optimized --cache=local \
  --hostname-strict=false --http-enabled=true --http-host="$ADDRESS" --http-port=8180 >"$LOG" 2>&1 &
keycloak=$!
trap 'kill "$keycloak" && wait "$keycloak" || true' EXIT

export MENAGERIE_TEST_KEYCLOAK=http://$ADDRESS:8180
until_ok 300 is_ready || { tail -n 30 "$LOG" >&2; exit 1; }
"$@"
