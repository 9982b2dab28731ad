"""Clients that hit a limit while every member is well."""

import base64
import socket
import struct
import time
import zlib

import applications
from catalog import incident
from ensembles import Own, Plain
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


def among_applications(zk, culprit):
    """Starts Kafka and the recipes, and returns the culprit's name in Menagerie once it lists all four."""
    address = f"{zk.address(0)}:2181"
    applications.install()
    applications.start_kafka(zk, address)
    applications.start_recipes(zk, address, culprit)
    expected = {f"{zk.namespace}/StatefulSet kafka", *(f"{zk.namespace}/Deployment {name}" for name in applications.RECIPES)}
    wait_for("all applications to be listed", 300, lambda: expected <= {workload["name"] for workload in load(zk)["workloads"]})
    return f"{zk.namespace}/Deployment {culprit}"


def load(zk):
    return zk.panel.get(f"{zk.path}/clients/load")


def await_writes(zk, path, condition):
    """Waits until the writes of the last ten minutes meet the condition. One member's logs are small enough to be read at once."""
    return wait_for(f"the writes to {path}", 200, lambda: condition(writes := zk.panel.get(f"{zk.path}/writes?from=10m&path={path}")) and writes)


def stop_applications(zk):
    zk.kubectl("delete", "deployments,statefulsets", "kafka", *applications.RECIPES, "--ignore-not-found")


@incident(Own, 1, None, "serves", "", "apache/accumulo#5712")
def curator_lock_in_a_tight_loop(zk):
    culprit = among_applications(zk, "billing")

    def is_busiest():
        current = load(zk)
        return current["workloads"][0]["name"] == culprit and current["paths"] and current["paths"][0]["path"] == "/locks"

    wait_for("the culprit and its path to be the busiest", 120, is_busiest)
    writes = await_writes(zk, "/locks/invoices", lambda writes: writes["total"]["writes"] > 400 and writes["clients"][0]["name"] == culprit)
    assert writes["children"][0]["path"] == "/locks/invoices/_c_*-lock-*", writes
    wait_for("the path on the timeline", 200, lambda: "/locks" in [line["path"] for line in zk.panel.get(f"{zk.path}/series?range=5m")["paths"]])
    stop_applications(zk)
    yield


@incident(Own, 1, None, "serves", "", "ClickHouse/ClickHouse#56505")
def curator_queue_that_nothing_empties(zk):
    culprit = among_applications(zk, "mailer")
    writes = await_writes(zk, "/", lambda writes: writes["total"]["bytes"] > 3_000_000 and writes["clients"][0]["name"] == culprit)
    assert writes["children"][0]["path"] == "/queues", writes
    assert "/kafka" in [child["path"] for child in writes["children"]], writes
    stop_applications(zk)
    yield


@incident(Own, 1, None, "serves", "", "apache/curator#628")
def curator_caches_that_are_never_closed(zk):
    culprit = among_applications(zk, "storefront")

    def has_most_sessions():
        first = max(load(zk)["workloads"], key=lambda workload: workload["figures"]["sessions"])
        return first["name"] == culprit and first["figures"]["sessions"] > 20

    wait_for("the culprit to have all its sessions", 200, has_most_sessions)
    stop_applications(zk)
    yield


@incident(Plain, 1, None, "serves", "", None, is_running=False)
def writer_leaves_at_once(zk):
    zk.start(config="audit.enable=true\n4lw.commands.whitelist=srvr,mntr,conf,cons")
    zk.await_serving()
    wait_for("Menagerie to see it serve", 120, lambda: (zk.status() or {}).get("health") == "serves")

    def is_named():
        client = zk.connect()
        client.add_auth("digest", "importer:secret")
        client.ensure_path("/progress")
        client.set("/progress", b"0")
        client.stop()
        time.sleep(15)
        writers = zk.panel.get(f"{zk.path}/writes?from=10m&path=/progress")["clients"]
        return any(writer["mainClient"] and writer["mainClient"]["user"] == "importer" and writer["mainClient"]["address"] for writer in writers)

    wait_for("the audit log to name a writer", 200, is_named)
    yield


@incident(Plain, 1, None, "serves", "", None, is_running=False)
def sessions_are_throttled(zk):
    zk.start(flags="-Dzookeeper.connection_throttle_tokens=3 -Dzookeeper.connection_throttle_fill_time=3600000")
    zk.await_serving()
    zk.connect().stop()
    finding = wait_for("the canary to fail", 400, lambda: next((f for f in (zk.status() or {}).get("findings", []) if f["kind"] == "clients_unserved"), None))
    assert zk.status()["health"] == "at_risk"
    assert [clue["text"] for clue in finding["diagnosis"]["evidence"]] == ["createSession: refused"]
    zk.redeploy()
    yield
