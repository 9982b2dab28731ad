"""Holds an ephemeral znode and creates numbered ones until stdin closes. Then reports what was lost, as JSON."""

import json
import logging
import select
import sys
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from kazoo.retry import KazooRetry

logging.disable()
zk = KazooClient(sys.argv[1], timeout=40, connection_retry=KazooRetry(max_tries=-1, delay=0.1, max_delay=0.3))
# A Service routes to any deleted pod for a moment, and by default kazoo waits for that connection until its session has expired.
connect = zk.handler.create_connection
zk.handler.create_connection = lambda *args, **options: connect(*args, **{**options, "timeout": 1})
zk.start(timeout=60)
zk.create("/held/ephemeral", ephemeral=True, makepath=True)
session = zk.client_id[0]
print("ready", flush=True)

acknowledged, stalls, last = set(), [], time.monotonic()
while not select.select([sys.stdin], [], [], 0.25)[0]:
    try:
        acknowledged.add(zk.create("/held/n", sequence=True).removeprefix("/held/"))
    except KazooException:
        continue
    stalls.append(time.monotonic() - last)
    last = time.monotonic()

zk.sync("/held")
ephemeral = zk.exists("/held/ephemeral")
report = {
    "writes": len(acknowledged),
    "lost": sorted(acknowledged - set(zk.get_children("/held"))),
    "has_session": ephemeral is not None and ephemeral.ephemeralOwner == session == zk.client_id[0],
    "longest_stalls_s": [round(stall, 1) for stall in sorted(stalls, reverse=True)[:4]],
}
print(json.dumps(report))
zk.stop()
