#!/usr/bin/env bash
# zookeeper.sh install | is-installed | home VERSION | run VERSION CONFIG [JVM_FLAG...]: ZooKeeper servers as plain processes, from Apache's jars.
set -euo pipefail
# shellcheck source=end2end/local/lib.sh
. "$(dirname "$0")/../local/lib.sh"
# shellcheck source=end2end/local/images/jars.sh
. "$LOCAL/images/jars.sh"
PATH=$BIN:$PATH

home_of() { echo "$MENAGERIE_CACHE/zookeeper/$1"; }

# server VERSION CONFIG [JVM_FLAG...]: replaces this shell with the server. The flags favour a quick start over throughput.
# Like the tests' Postgres and etcd it skips fsync: a killed process loses nothing by that.
server() {
  local home class_path
  home=$(home_of "$1")
  class_path=$(printf '%s:' "$home"/lib/*.jar)
  exec java -Xmx160m -Xss512k -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=5 -XX:-UsePerfData \
    -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:+UseTransparentHugePages -Dzookeeper.forceSync=no \
    -Dlogback.configurationFile="$LOCAL/images/logback.xml" "${@:3}" -cp "${class_path%:}" org.apache.zookeeper.server.quorum.QuorumPeerMain "$2"
}

# archive_classes VERSION: runs a server once and keeps the classes that it loaded, which halves the processor time of every later start.
archive_classes() {
  local work address=127.$((RANDOM % 250 + 1)).$((RANDOM % 250)).254
  work=$(mktemp -d)
  echo 1 >"$work/myid"
  printf '%s\n' tickTime=2000 initLimit=5 syncLimit=2 "dataDir=$work" standaloneEnabled=false "admin.serverAddress=$address" \
    "server.1=$address:2888:3888;$address:2181" >"$work/zoo.cfg"
  server "$1" "$work/zoo.cfg" -XX:+IgnoreUnrecognizedVMOptions -XX:ArchiveClassesAtExit="$(home_of "$1")/classes.jsa" >"$work/log" 2>&1 &
  local pid=$! status=0
  if ! { until_ok 120 is_leader "$address" && until_ok 120 admin_server_answers "$address"; }; then
    cat "$work/log" >&2
    status=1
  fi
  kill "$pid" || true
  wait "$pid" || true
  rm -r "$work"
  return "$status"
}
is_leader() { (exec 3<>"/dev/tcp/$1/2181" && echo srvr >&3 && grep -q leader <&3); }
admin_server_answers() {
  (exec 3<>"/dev/tcp/$1/8080" && printf 'GET /commands/mntr HTTP/1.0\r\n\r\n' >&3 && grep -q server_state <&3)
}

install() {
  local version home
  for version in $ZOOKEEPER_VERSIONS $OLD_ZOOKEEPER_VERSIONS; do
    home=$(home_of "$version")
    if [ -f "$home/installed" ]; then continue; fi
    echo "Installing ZooKeeper $version with Maven" >&2
    if [[ " $OLD_ZOOKEEPER_VERSIONS " == *" $version "* ]]; then
      # They have no image, and too few tests for an archive of their classes.
      mvn -q -B -f "$LOCAL/images/pom.xml" -P before-3.8 -Dzookeeper.version="$version" dependency:copy-dependencies \
        -DoutputDirectory="$home/lib" -DincludeScope=runtime >&2
    else
      jars "$version" "$home/lib" >&2
      archive_classes "$version"
    fi
    touch "$home/installed"
  done
}

case ${1:-} in
  install) install ;;
  is-installed) for version in $ZOOKEEPER_VERSIONS $OLD_ZOOKEEPER_VERSIONS; do [ -f "$(home_of "$version")/installed" ]; done ;;
  home) home_of "$2" ;;
  # An archive that another Java wrote is ignored.
  run) server "$2" "$3" -XX:SharedArchiveFile="$(home_of "$2")/classes.jsa" "${@:4}" ;;
  *) sed -n 2p "$0" >&2; exit 2 ;;
esac
