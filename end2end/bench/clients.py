"""clients.py HOST:PORT walk PATH COUNT | create PATH COUNT: what kazoo needs for it, in seconds.

A walk reads every znode with its data, as many at a time as serve it best; children are listed only where there are some."""

import sys
import threading
import time
from collections import deque

from kazoo.client import KazooClient

UNDER_WAY = 1_000
BATCH = 1_000


class Walk:
    def __init__(self, client, root):
        self.client, self.waiting, self.under_way, self.znodes = client, deque([root]), 0, 0
        self.lock, self.done = threading.RLock(), threading.Event()

    def run(self):
        self.go_on()
        self.done.wait()
        return self.znodes

    def go_on(self):
        with self.lock:
            while self.waiting and self.under_way < UNDER_WAY:
                path = self.waiting.popleft()
                self.under_way += 1
                self.client.get_async(path).rawlink(lambda answer, path=path: self.read(path, answer))
            if not self.under_way:
                self.done.set()

    def read(self, path, answer):
        _, stat = answer.get()
        with self.lock:
            self.znodes += 1
            if stat.numChildren:
                self.client.get_children_async(path).rawlink(lambda answer: self.list(path, answer))
                return
            self.under_way -= 1
        self.go_on()

    def list(self, path, answer):
        with self.lock:
            self.waiting.extend(f"{path}/{name}" for name in answer.get())
            self.under_way -= 1
        self.go_on()


def create(client, parent, count):
    client.create(parent, b"")
    for start in range(0, count, BATCH):
        batch = client.transaction()
        for index in range(start, min(count, start + BATCH)):
            batch.create(f"{parent}/item-{index:06}", b'{"retries": 3}')
        for made in batch.commit():
            if isinstance(made, Exception):
                raise made


host, what, path, *count = sys.argv[1:]
client = KazooClient(hosts=host)
client.start()
began = time.monotonic()
if what == "walk":
    assert Walk(client, path).run() == int(count[0]), "the walk did not meet every znode"
else:
    create(client, path, int(count[0]))
print(time.monotonic() - began)
client.stop()
