"""Clients that hit a limit while every member is well."""

import base64
import socket
import struct
import time
import zlib

from catalog import incident
from ensembles import Own
from panel import wait_for
from slowness import repeating


def await_finding(zk, kind):
    """Returns the finding's sentence and the texts of its clues, and checks that the ensemble still counts as healthy."""
    finding = wait_for(kind, 200, lambda: next((finding for finding in zk.status()["findings"] if finding["kind"] == kind), None))
    assert zk.status()["health"] == "serves"
    return finding["fact"], [clue["text"] for clue in finding["diagnosis"]["evidence"]]


@incident(Own, 1, None, "serves", "", "confluentinc/common#304")
def client_has_seen_later_zxid(zk):
    address = (zk.address(0), 2181)
    request = struct.pack(">iqiqi", 0, 0x50_0000_0123, 30_000, 0, 16) + bytes(17)
    sources = set()

    def connect():
        with socket.create_connection(address, 5) as connection:
            sources.add(connection.getsockname()[0])
            connection.sendall(struct.pack(">i", len(request)) + request)
            assert not connection.recv(64)
        time.sleep(1)

    with repeating(connect):
        fact, (client, line) = await_finding(zk, "client_ahead")
    assert "later zxid" in fact
    assert client in sources
    assert "as it has seen zxid 0x5000000123" in line
    yield


@incident(Own, 1, None, "serves", "", "python-zk/kazoo#730")
def sequence_counter_near_its_end(zk):
    client = zk.connect()
    client.create("/election/first", makepath=True)
    client.stop()
    log = zk.in_volume(0, "ls -t version-2/log.* | head -n 1").strip()
    content, at = base64.b64decode(zk.in_volume(0, f"head -c 100000 {log} | base64")), 16
    while b"/election/first" not in (record := content[at + 12 : at + 12 + struct.unpack_from(">i", content, at + 8)[0]]):
        assert record, "the log lacks the transaction"
        at += 13 + len(record)
    # A create ends with its parent's counter and a digest of 12 bytes.
    record = record[:-16] + struct.pack(">i", 2**31 - 48) + record[-12:]
    edited = base64.b64encode(struct.pack(">qi", zlib.adler32(record), len(record)) + record).decode()
    zk.in_volume(0, f"echo {edited} | base64 -d | dd of={log} bs=1 seek={at} conv=notrunc")
    zk.delete_pods(0)
    zk.await_serving()
    fact, clues = await_finding(zk, "sequence_ends")
    assert "2,147,483,600" in fact
    assert clues == ["/election"]
    assert zk.panel.get(f"{zk.path}/znode/usage")["counters"] == [{"path": "/election", "sequence": 2**31 - 48, "version": 0}]
    yield
