# Run by classes.sh inside of an image: $1 is the server's home. The settings of the log are read as in every run, and their classes kept.
export PATH=/opt/java/openjdk/bin:/usr/bin:/bin
ip link set lo up
jars=$(printf '%s:' "$1"/lib/*.jar)
java -Dlogback.configurationFile="$1/conf/logback.xml" -Xmx128m -Xss512k -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ArchiveClassesAtExit=/tmp/classes.jsa -cp "${jars%:}" \
  org.apache.zookeeper.server.quorum.QuorumPeerMain /tmp/zoo.cfg >/tmp/log 2>&1 &
server=$!
for _ in $(seq 150); do
  if echo srvr | nc 127.0.0.1 2181 2>/dev/null | grep -q leader; then break; fi
  sleep 0.2
done
for word in mntr ruok; do echo "$word" | nc 127.0.0.1 2181 >/dev/null; done
for command in monitor configuration voting_view; do wget -q -O /dev/null "http://127.0.0.1:8080/commands/$command"; done
kill "$server"
wait "$server"
if [ ! -s /tmp/classes.jsa ]; then cat /tmp/log >&2; exit 1; fi
