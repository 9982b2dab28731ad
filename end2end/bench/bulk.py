"""bulk.py HOST:PORT import FILE | copy FROM TO: prints the seconds that kazoo needs for it.

It pipelines its reads and its transactions, and every znode gets its own ACL.
"""

import json
import select
import sys
import time
from collections import deque
from collections.abc import Iterable, Iterator
from functools import cache
from importlib import import_module
from itertools import batched
from pathlib import Path
from typing import Any

# Kazoo is installed only for the benchmarks, so the type checker can't import it.
kazoo = import_module("kazoo.client")
security = import_module("kazoo.security")

BATCH = 1_000
TRANSACTIONS_IN_FLIGHT = 4
ZNODES_IN_FLIGHT = 500
PERMISSIONS = {"r": 1, "cdrwa": 31}

Znode = tuple[str, bytes, list[Any]]


@cache
def parse_entry(entry: str) -> Any:
    scheme, name, letters = entry.split(":")
    return security.ACL(PERMISSIONS[letters], security.Id(scheme, name))


def read_file(file: str) -> Iterator[Znode]:
    with Path(file).open(encoding="utf-8") as lines:
        for line in lines:
            record = json.loads(line)
            acl = [parse_entry(entry) for entry in record["acl"]]
            yield record["path"], record["text"].encode(), acl


def read_tree(client: Any, source: str, target: str) -> Iterator[Znode]:
    """Yields the znodes with their paths at the target, parents first."""
    waiting = deque([source])
    reads: deque[tuple[str, Any, Any]] = deque()
    listings: deque[tuple[str, Any]] = deque()
    while waiting or reads or listings:
        while listings and (listings[0][1].ready() or not (waiting or reads)):
            parent, names = listings.popleft()
            waiting.extend(f"{parent}/{name}" for name in names.get())
        while waiting and len(reads) < ZNODES_IN_FLIGHT:
            path = waiting.popleft()
            reads.append((path, client.get_async(path), client.get_acls_async(path)))
        path, value, acl = reads.popleft()
        data, stat = value.get()
        if stat.numChildren:
            listings.append((path, client.get_children_async(path)))
        yield target + path.removeprefix(source), data, acl.get()[0]


def check(commit: Any) -> None:
    for result in commit.get():
        if isinstance(result, Exception):
            raise result


def create(client: Any, znodes: Iterable[Znode]) -> None:
    commits: deque[Any] = deque()
    for batch in batched(znodes, BATCH):
        transaction = client.transaction()
        for path, data, acl in batch:
            transaction.create(path, data, acl=acl)
        commits.append(transaction.commit_async())
        if len(commits) >= TRANSACTIONS_IN_FLIGHT:
            check(commits.popleft())
    for commit in commits:
        check(commit)


def main() -> None:
    host, work, *paths = sys.argv[1:]
    client = kazoo.KazooClient(hosts=host, timeout=40)
    # The default builds a new selector for every read and write.
    client.handler.select = select.select
    client.start()
    began = time.monotonic()
    if work == "import":
        create(client, read_file(paths[0]))
    else:
        create(client, read_tree(client, paths[0], paths[1]))
    print(time.monotonic() - began)
    client.stop()


if __name__ == "__main__":
    main()
