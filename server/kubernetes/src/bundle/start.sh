#!/bin/bash
# Starts one member. What the volume remembers comes first: a member that has been part of the ensemble starts with the configuration that
# it had. A member without a memory is either one of the first, which form the ensemble, or one that joins an ensemble that is there.
set -euo pipefail

ordinal=${HOSTNAME##*-}
first_id=${MYID_OFFSET:-1}
myid=$((ordinal + first_id))
data=${DATA_DIR:-/data}
conf=$data/conf

host() { echo "$SET_NAME-$1.${HEADLESS_SERVICE:-$SET_NAME-headless}.$NAMESPACE.svc"; }
line() { echo "server.$(($1 + first_id))=$(host "$1"):2888:3888:$2;2181"; }

# Succeeds if the name resolves. Opening a UDP socket sends nothing, so only DNS can delay it. A timeout means no: cluster DNS answers the
# names that it has at once, and forwards the others to servers that may be silent.
resolves() {
  timeout 2 bash -c ": >/dev/udp/$1/3888" 2>/dev/null
}

# The others can only come back to a name that is known; an address that is made a moment ago takes a while to be.
await_own_name() {
  local _
  for _ in {1..30}; do
    if resolves "$(host "$ordinal")"; then return; fi
    sleep 1
  done
}

# The first members know each other from the start. Only they may begin with an empty tree (the file `initialize`, ZooKeeper 3.6 and later):
# without it an empty member waits for one that has the data, so that lost volumes can never outvote it.
first_list() {
  local i
  for ((i = 0; i < INITIAL_SIZE; i++)); do
    if ((i < INITIAL_SIZE - ${INITIAL_OBSERVERS:-0})); then line "$i" participant; else line "$i" observer; fi
  done
  if [[ ! -d $data/version-2 ]]; then touch "$data/initialize"; fi
}

# A joiner names itself an observer: it follows and is filled, and has no say until `reconfig` gives it a vote. Servers are added in order, so
# those below it are there; those above it count where they have a pod. The leader's own list replaces this one at once. What allowed an empty tree
# before the ensemble had served does so no more.
joining_list() {
  local i
  rm -f "$data/initialize"
  for ((i = 0; i < 9; i++)); do
    if ((i == ordinal)); then continue; fi
    if ((i < ordinal)) || resolves "$(host "$i")"; then line "$i" participant; fi
  done
  line "$ordinal" observer
}

# The ensemble's list as this member last heard it. A member that is not in it was stopped between joining and its vote, or after its vote was
# taken: it joins again.
remembered_list() {
  grep '^server\.' "$1"
  if ! grep -q "^server\.$myid=" "$1"; then line "$ordinal" observer; fi
}

# An adopted ensemble has a script that sets these, and that exits if the volume isn't the expected one.
adoption='' extra_settings='' jvm_flags=()
# ZooKeeper decodes passwords in the JVM's encoding, which is ASCII in an image without a locale. An adopted ensemble keeps its own flags.
# The digests on kept volumes may depend on the image's encoding, so only a JVM option changes it there.
if [[ ! -f /config/kept-volumes && ${JAVA_TOOL_OPTIONS:-} != *-Dfile.encoding=* ]]; then jvm_flags=(-Dfile.encoding=UTF-8); fi
if [[ -f /config/adopted.sh ]]; then . /config/adopted.sh; fi

mkdir -p "$conf"
echo "$myid" >"$data/myid"
await_own_name

dynamic=$(sed -n 's/^dynamicConfigFile=//p' "$conf/zoo.cfg" 2>/dev/null || true)
if [[ $dynamic =~ \.dynamic\.[0-9a-f]+$ && -s $dynamic ]] && grep -q "^server\.$myid=" "$dynamic"; then
  echo "starting server $myid with the list in $dynamic"
else
  list=$conf/zoo.cfg.dynamic
  if [[ $dynamic =~ \.dynamic\.[0-9a-f]+$ && -s $dynamic ]]; then
    remembered_list "$dynamic" >"$list"
  elif [[ -n $adoption ]]; then
    original_list >"$list"
  elif [[ ! -s /config/formed ]] && ((ordinal < INITIAL_SIZE)); then
    first_list >"$list"
  else
    joining_list >"$list"
  fi
  dynamic=$list
  echo "starting server $myid with a new list:"
  cat "$list"
fi

# A container that keeps crashing reads its settings at each start, so those that one member is to try first have a file of their own.
settings=/config/trial-$HOSTNAME.cfg
if [[ ! -f $settings ]]; then settings=/config/zoo.cfg; fi
cat "$settings" >"$conf/zoo.cfg.new"
printf %s "$extra_settings" >>"$conf/zoo.cfg.new"
# A member that has had TLS keeps a server list without client ports.
echo clientPort=2181 >>"$conf/zoo.cfg.new"
echo "dynamicConfigFile=$dynamic" >>"$conf/zoo.cfg.new"
mv "$conf/zoo.cfg.new" "$conf/zoo.cfg"

if ! compgen -G '/apache-zookeeper-*-bin/lib/*.jar' >/dev/null; then
  echo "ZooKeeper's jars are missing: Menagerie needs an image with /apache-zookeeper-*-bin/lib, as the official one has." >&2
  exit 1
fi

# The settings of the log are found beside the scripts; how much is logged stands in the pod template. Probes starts the server, and answers Kubernetes
# from the same process. The jars come first and in order, as an archive of their classes wants them, which an image may have.
# Whoever is elected may take seconds until it listens. Others try it five times before they elect again, and it then waits for them through the whole initLimit:
# so there is a second between two tries.
home=$(echo /apache-zookeeper-*-bin)
jars=$(printf '%s:' "$home"/lib/*.jar)
# ZooKeeper reads this setting only as a system property.
max_buffer=$(sed -n 's/^[[:space:]]*jute\.maxbuffer[[:space:]]*[=:][[:space:]]*\([[:alnum:]]*\).*/\1/p' "${settings:-/config/zoo.cfg}" | tail -n 1)
exec java ${max_buffer:+"-Djute.maxbuffer=$max_buffer"} "-Xmx${HEAP_MB}m" -XX:+ExitOnOutOfMemoryError "-DLOG_LEVEL=${LOG_LEVEL:-INFO}" \
  -Dsun.net.inetaddr.ttl=5 -Dsun.net.inetaddr.negative.ttl=1 \
  -Dzookeeper.leaderConnectDelayDuringRetryMs=1000 \
  "${jvm_flags[@]}" -Dzookeeper.db.autocreate=false \
  "-Dzookeeper.DigestAuthenticationProvider.superDigest=$SUPER_DIGEST" \
  -cp "$jars/config" ${LAUNCHER:+"$LAUNCHER"} Probes "$conf/zoo.cfg"
