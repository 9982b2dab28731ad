# shellcheck shell=sh disable=SC2154 # Menagerie runs this in a held container, and has set data, log and id.
# Has the image's ZooKeeper load the staged files, with the heap and the settings that start.sh gives a server.
# LoadCheck.class arrives on the standard input, and $1 is its size.
set -e
check=$data/restore-$id.check
rm -rf "$check"
mkdir -p "$check/data" "$check/log"
# containerd ends the input when the output is closed, which the redirection would do without a copy of it.
exec 3>&1
head -c "$1" >"$check/LoadCheck.class"
ln -s "$data/restore-$id" "$check/data/version-2"
# A server refuses two directories that both have snapshots and logs.
log_dir=$check/data
if [ "$(cd "$log" && pwd -P)" != "$(cd "$data" && pwd -P)" ]; then
  log_dir=$check/log
  ln -s "$log/restore-$id" "$log_dir/version-2"
fi

max_buffer=''
if grep -q -e -Djute.maxbuffer /config/start.sh; then
  max_buffer=$(sed -n 's/^[[:space:]]*jute\.maxbuffer[[:space:]]*[=:][[:space:]]*\([[:alnum:]]*\).*/\1/p' /config/zoo.cfg | tail -n 1)
fi
flags=''
if [ -f /config/adopted.sh ]; then flags=${JVMFLAGS:-}; fi
jars=$(printf '%s:' /apache-zookeeper-*-bin/lib/*.jar)
set -f
# shellcheck disable=SC2086 # The flags are separated by spaces.
java ${max_buffer:+"-Djute.maxbuffer=$max_buffer"} "-Xmx${HEAP_MB}m" $flags -DLOG_LEVEL=OFF -cp "$jars$check:/config" \
  LoadCheck /config/zoo.cfg "$check/data" "$log_dir" </dev/null 2>&1 || echo "java ended with code $?"
rm -rf "$check"
