# shellcheck shell=bash disable=SC2154 # start.sh sources this file, and has set data, conf and myid.
# What a member of an adopted ensemble needs besides start.sh: its directories, JVM flags and SASL users, and the stages of the adoption.

log=${DATA_LOG_DIR:-$data}
adoption=$(cat /config/adoption 2>/dev/null || true)
extra_settings=$'\n'"dataDir=$data"$'\n'"dataLogDir=$log"$'\n'
read -ra jvm_flags <<<"${JVMFLAGS:-}"

# Everyone keeps their vote. A member that joined as an observer would shrink the quorum with each restart.
original_list() {
  local i
  for ((i = 0; i < INITIAL_SIZE; i++)); do line "$i" participant; done
}

# Menagerie recognizes the exit code, which is EX_CONFIG.
refuse() {
  echo "Refusing to start: $1" | tee /dev/termination-log >&2 || true
  exit 78
}

# Must run before the server does: a follower would copy the leader's data into any directory, and a single member would serve what it finds.
verify_data() {
  local id expected found
  compgen -G "$data/version-2/snapshot.*" >/dev/null || refuse "$data/version-2 has no snapshot"
  [[ -w $data && -w $data/version-2 ]] || refuse "user $EUID can't write to $data"
  id=$(tr -d '[:space:]' <"$data/myid" || true)
  [[ $INITIAL_SIZE == 1 || $id == "$myid" ]] || refuse "$data/myid is '$id', not $myid"
  expected=$(</config/min-zxid)
  found=$(java -Djute.maxbuffer=1000000000 -DLOG_LEVEL=OFF -cp "$(printf '%s:' /apache-zookeeper-*-bin/lib/*.jar)/config" LastZxid "$data" "$log" | tail -n 1)
  ((found >= expected)) || refuse "$(printf '%s and %s end at zxid %#x, before %#x' "$data" "$log" "$found" "$expected")"
  printf 'found the data of server %s, up to zxid %#x\n' "$myid" "$found"
}

# In the second round, a leader without `reconfigEnabled` refuses all followers that have followed one with it, and is elected again and
# again. So a member that stops serving then ends itself, and Kubernetes restarts it with the setting.
restart_when_stuck() {
  local misses=0
  while ((misses < 10)); do
    sleep 1
    if grep -qs first-round /config/adoption || (: >/dev/tcp/127.0.0.1/8082) 2>/dev/null; then misses=0; else misses=$((misses + 1)); fi
  done
  echo "not serving: restarting with reconfigEnabled"
  kill $$
}

# secret NAME: prints the file that NAME_FILE names, or else the variable.
secret() {
  local file=$1_FILE
  if [[ -n ${!file:-} ]]; then cat "${!file}"; else echo "${!1}"; fi
}

# login_context NAME OPTIONS
login_context() { printf '%s {\norg.apache.zookeeper.server.auth.DigestLoginModule required\n%s;\n};\n' "$1" "$2"; }

# user_options USERS PASSWORDS: both are lists, separated by commas, semicolons or spaces.
user_options() {
  local users passwords i
  read -ra users <<<"${1//[,;]/ }"
  read -ra passwords <<<"${2//[,;]/ }"
  for i in "${!users[@]}"; do printf 'user_%s="%s"\n' "${users[i]}" "${passwords[i]}"; done
}

# Each result is assigned first, so that a missing password ends the script instead of becoming an empty one.
login_contexts() {
  local options password
  if [[ -n ${SASL_USERS:-} ]]; then
    options=$(user_options "$SASL_USERS" "$(secret SASL_PASSWORDS)")
    login_context Server "$options"
  fi
  if [[ -n ${QUORUM_USERS:-} ]]; then
    options=$(user_options "$QUORUM_USERS" "$(secret QUORUM_PASSWORDS)")
    login_context QuorumServer "$options"
    password=$(secret LEARNER_PASSWORD)
    login_context QuorumLearner "username=\"$LEARNER_USER\" password=\"$password\""
  fi
}

if [[ $adoption == first-round ]]; then
  verify_data
  # An adoption that was undone may have left a server list.
  rm -f "$conf/zoo.cfg" "$conf"/zoo.cfg.dynamic*
  if [[ -n ${STATIC_SERVER_LIST:-} ]]; then
    extra_settings+=$'reconfigEnabled=false\n'
    restart_when_stuck &
  fi
fi

if [[ -n ${SASL_USERS:-}${QUORUM_USERS:-} ]]; then
  # In memory, so that no password reaches a volume.
  (umask 077 && login_contexts >/dev/shm/jaas.conf)
  jvm_flags+=(-Djava.security.auth.login.config=/dev/shm/jaas.conf)
fi
