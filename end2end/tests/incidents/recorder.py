"""Records what an incident shows to the outside, for the quick test in server/tasks/src/ensemble/crash_log/recorded.rs.

It asks Kubernetes and the members itself. A recording is one JSON object per line: first what is expected, then what was seen and when.
"""

import gzip
import json
import socket
import time
from pathlib import Path

INSPECTION = (Path(__file__).parents[3] / "server/kubernetes/src/inspect.sh").read_text()


def ask(address, word):
    """Returns the response to a four-letter command, `None` if the port refuses, or an empty text if nothing arrives in time."""
    try:
        with socket.create_connection((address, 2181), 2) as connection:
            connection.sendall(word.encode())
            return connection.makefile().read()
    except ConnectionRefusedError:
        return None
    except OSError:
        return ""


class Recorder:
    def __init__(self, zk, incident):
        self.zk, self.rounds, self.objects = zk, 0, {}
        self.entries = [{"cause": incident.cause, "health": incident.health, "also": incident.also}]

    def add(self, kind, **entry):
        self.entries.append({"at": round(time.time() * 1000), "kind": kind, **entry})

    def pods(self):
        return [item for item in self.objects.values() if item["kind"] == "Pod" and item["status"].get("podIP")]

    def record_objects(self):
        items = json.loads(self.zk.kubectl("get", "statefulsets,pods,persistentvolumeclaims,events", "-o", "json"))["items"]
        before, self.objects = self.objects, {item["metadata"]["uid"]: item for item in items}
        changed = [item for uid, item in self.objects.items() if before.get(uid) != item]
        self.add("objects", changed=changed, deleted=sorted(before.keys() - self.objects.keys()))

    def record_round(self):
        if self.rounds % 3 == 0:
            self.record_objects()
        for pod in self.pods():
            for word in ("srvr", "mntr") if self.rounds % 6 == 0 else ("srvr",):
                text = ask(pod["status"]["podIP"], word)
                self.add(word, pod=pod["metadata"]["name"], uid=pod["metadata"]["uid"], text=text)
        self.rounds += 1
        time.sleep(2)

    def save(self, file):
        """Adds the logs and what is in the containers, and writes the file."""
        for pod in self.pods():
            name, uid = pod["metadata"]["name"], pod["metadata"]["uid"]
            logs = (self.zk.kubectl("logs", name, "--timestamps", "--tail=1000", *flags, check=False) for flags in (["--previous"], []))
            log = "".join(logs)
            report = self.zk.kubectl("exec", name, "--", "sh", "-c", INSPECTION, check=False)
            self.add("inspection", pod=name, uid=uid, text=log, report=report)
        file.write_bytes(gzip.compress("".join(json.dumps(entry) + "\n" for entry in self.entries).encode(), mtime=0))
