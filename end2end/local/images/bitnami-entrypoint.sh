#!/bin/bash
# Stands in for the entrypoint of Bitnami's image: the same variables and directories, as far as the test chart uses them.
set -eu
conf=/opt/bitnami/zookeeper/conf data=/bitnami/zookeeper/data
mkdir -p "$data"
[[ -f $data/myid ]] || echo "$ZOO_SERVER_ID" >"$data/myid"
export JVMFLAGS="${JVMFLAGS:-} -Xmx${ZOO_HEAP_SIZE}m -Dzookeeper.electionPortBindRetry=0"

read -ra servers <<<"$ZOO_SERVERS"
{
  printf '%s\n' "dataDir=$data" "dataLogDir=${ZOO_DATA_LOG_DIR:-$data}" clientPort=2181 tickTime=2000 initLimit=10 syncLimit=5
  printf '%s\n' "4lw.commands.whitelist=srvr, mntr" admin.enableServer=false "maxSessionTimeout=$ZOO_MAX_SESSION_TIMEOUT"
  if ((${#servers[@]} > 1)); then
    for server in "${servers[@]}"; do echo "server.${server##*::}=${server%::*};2181"; done
  fi
} >"$conf/zoo.cfg"

if [[ $ZOO_ENABLE_AUTH == yes ]]; then
  IFS=, read -r user other_user <<<"$ZOO_SERVER_USERS"
  IFS=, read -r password other_password <<<"$(<"$ZOO_SERVER_PASSWORDS_FILE")"
  module='org.apache.zookeeper.server.auth.DigestLoginModule required'
  cat >"$conf/jaas.conf" <<END
Server { $module user_$user="$password" user_$other_user="$other_password"; };
QuorumServer { $module user_$ZOO_QUORUM_SERVER_USERS="$ZOO_QUORUM_SERVER_PASSWORDS"; };
QuorumLearner { $module username="$ZOO_QUORUM_LEARNER_USER" password="$ZOO_QUORUM_LEARNER_PASSWORD"; };
END
  printf '%s\n' authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider fips-mode=false \
    quorum.auth.{enableSasl,learnerRequireSasl,serverRequireSasl}=true >>"$conf/zoo.cfg"
  JVMFLAGS+=" -Djava.security.auth.login.config=$conf/jaas.conf"
fi
exec zkServer.sh start-foreground "$conf/zoo.cfg"
