#!/bin/bash
# Stands in for the start script of Confluent's image: the same variables and directories, as far as the test chart uses them.
set -eu
echo "$ZOOKEEPER_SERVER_ID" >/var/lib/zookeeper/data/myid
IFS=';' read -ra servers <<<"$ZOOKEEPER_SERVERS"
{
  printf '%s\n' dataDir=/var/lib/zookeeper/data dataLogDir=/var/lib/zookeeper/log "clientPort=$ZOOKEEPER_CLIENT_PORT"
  printf '%s\n' "tickTime=$ZOOKEEPER_TICK_TIME" "initLimit=$ZOOKEEPER_INIT_LIMIT" "syncLimit=$ZOOKEEPER_SYNC_LIMIT"
  for i in "${!servers[@]}"; do echo "server.$((i + 1))=${servers[i]}"; done
} >/tmp/zookeeper.properties
JVMFLAGS="$KAFKA_HEAP_OPTS ${KAFKA_OPTS:-}" exec zkServer.sh start-foreground /tmp/zookeeper.properties
