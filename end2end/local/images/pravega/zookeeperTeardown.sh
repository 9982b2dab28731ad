#!/bin/bash
# zookeeperTeardown.sh: before the container is stopped, as the operator's own image does it (0.2.15). Clients come first: whoever is connected at the
# beginning costs the full half minute. Only then a member that is beyond the wanted size, which the operator wrote into a znode, leaves the
# configuration. With a grace period of 30 s it is killed before that, and its vote stays.
. zookeeperMember.sh
clients=$(ask cons | grep -v '^$' | grep -vc '/127.0.0.1:')
for _ in 1 2 3 4 5 6; do
  [ "$clients" -gt 0 ] || break
  say "$clients clients are connected"
  sleep 5
done

size=$(membership size "$(ensemble)" "/zookeeper-operator/$CLUSTER_NAME")
if [ -n "$size" ] && [ "$size" -lt "$id" ]; then
  touch /tmp/leaving
  say "leaving for good: the ensemble shall have $size members"
  membership leave "$(ensemble)" "$id" 2>/proc/1/fd/1
fi
kill 1 # the rest of the grace period is not waited for
