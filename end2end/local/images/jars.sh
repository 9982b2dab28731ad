# shellcheck shell=bash
# jars.sh, sourced after lib.sh.

# jars VERSION FOLDER: the server's jars without the native parts of other machines.
jars() {
  local profile=from-3.9
  case $1 in
    3.[5-7].*) profile=before-3.8 ;;
    3.8.*) profile='!from-3.9' ;;
  esac
  # The run is too short for Java's optimizing compiler to pay off.
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" mvn -q -B -f "$LOCAL/images/pom.xml" -P "$profile" -Dzookeeper.version="$1" dependency:copy-dependencies -DoutputDirectory="$2" -DincludeScope=runtime
  rm -f "$2"/*{windows,osx,aarch_64}*
}
