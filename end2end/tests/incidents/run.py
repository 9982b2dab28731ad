"""Provokes real faults on real servers, checks what Menagerie says about each, and follows its advice. See docs/monitoring/diagnosis.md."""

import argparse
import importlib
import json
import logging
import sys
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from catalog import INCIDENTS
from panel import Panel, wait_for
from recorder import Recorder
from slowness import repeating

# The findings that name a cause without having a `diagnosis.cause`.
CAUSE_KINDS = ("image_gone", "object_missing", "server_list_too_long", "voters_scaled_away", "data_differs")
# How long a cause must stay named, which spans a restart of the container.
STEADY_S = 15


def causes(status):
    """Returns the findings that name a cause, by that cause. One that says that it knows none is under `unknown`."""
    named = ((finding["diagnosis"]["cause"] or finding["kind"], finding) for finding in (status or {}).get("findings", []))
    found = {cause: finding for cause, finding in named if finding["diagnosis"]["cause"] or cause in CAUSE_KINDS}
    unknown = [finding for finding in (status or {}).get("findings", []) if finding["diagnosis"]["causeUnknown"]]
    return found | ({"unknown": unknown[0]} if unknown else {})


def await_cause(zk, incident):
    def named():
        status = zk.status()
        return incident.cause in causes(status) and status["health"] in incident.health

    started = time.monotonic()
    wait_for(f"{incident.cause} with the health {incident.health}", 200, named)
    return round(time.monotonic() - started)


def check_finding(zk, incident):
    for _ in range(STEADY_S):
        time.sleep(1)
        assert incident.cause in causes(zk.status()), "the finding flaps"
    finding = causes(zk.status())[incident.cause]
    assert finding["diagnosis"]["evidence"] or incident.cause == "unknown", "no evidence"
    assert incident.advice in finding["advice"], finding["advice"]
    assert finding["fact"][:20] in zk.panel.send(f"/api/v1/{zk.path}/diagnosis")
    return finding


def save_evidence(zk, folder):
    """Keeps what Menagerie has said, and the logs, for whoever looks into a result."""
    folder.mkdir(exist_ok=True)
    (folder / "status.json").write_text(json.dumps(zk.status(), indent=1))
    (folder / "diagnosis.txt").write_text(zk.panel.send(f"/api/v1/{zk.path}/diagnosis") or "")
    for member in zk.members:
        logs = (zk.kubectl("logs", f"zk-{member}", "--timestamps", "--tail=300", *flags, check=False) for flags in (["--previous"], []))
        (folder / f"zk-{member}.log").write_text("".join(logs))


def play(zk, incident, folder):
    """Returns the seconds until the cause was named."""
    if incident.is_running:
        zk.start()
        zk.await_serving()
        client = zk.connect()
        client.create("/precious", b"keep me")
        client.stop()
        wait_for("Menagerie to see it serve", 120, lambda: (zk.status() or {}).get("health") == "serves")
    steps, seconds, finding, recorder = incident.play(zk), None, None, Recorder(zk, incident)
    recorder.record_round()
    try:
        with repeating(recorder.record_round):
            next(steps)
            if incident.cause:
                seconds = await_cause(zk, incident)
                finding = check_finding(zk, incident)
        recorder.save(folder.with_suffix(".jsonl.gz"))
        save_evidence(zk, folder)
        steps.send(finding)
    except StopIteration:
        pass
    finally:
        steps.close()
    zk.await_serving()
    wait_for("Menagerie to see the cure", 240, lambda: (status := zk.status())["health"] == "serves" and not causes(status))
    for member in zk.members if incident.is_running else ():
        client = zk.connect(member)
        assert client.get("/precious")[0] == b"keep me"
        client.stop()
    return seconds


def judge(panel, incident):
    """Returns whether the incident passed, and prints its row."""
    zk, seen, folder = incident.kind(panel, incident.name, incident.members), {}, panel.folder / incident.name

    def watch():
        seen.update(causes(zk.status()))
        time.sleep(1)

    try:
        with repeating(watch):
            seconds = play(zk, incident, folder)
        wrong = {cause: finding for cause, finding in seen.items() if cause not in (incident.cause, *incident.also, incident.cause and "unknown")}
        assert not wrong, f"wrong causes: {wrong}"
        result = "no fault" if seconds is None else f"{seconds} s"
    except Exception as error:  # noqa: BLE001
        result = f"FAILED: {error!r}"[:900]
        save_evidence(zk, folder.with_suffix(".failed"))
        (folder.with_suffix(".failed") / "error.txt").write_text(traceback.format_exc() + json.dumps(seen, indent=1))
    finally:
        zk.remove()
    print(f"| {incident.name} | {incident.kind.title} | {incident.cause or ''} | {result} | {incident.source or ''} |", flush=True)
    return not result.startswith("FAILED")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("folder", type=Path)
    parser.add_argument("names", nargs="*")
    parser.add_argument("--jobs", type=int, default=4)
    arguments = parser.parse_args()
    logging.getLogger("kazoo").setLevel(logging.CRITICAL)
    for module in ("faults_of_data", "faults_of_network", "faults_of_kubernetes", "faults_of_clients"):
        importlib.import_module(module)
    if unknown := set(arguments.names) - {incident.name for incident in INCIDENTS}:
        parser.error(f"no such incidents: {' '.join(unknown)}")
    chosen = [incident for incident in INCIDENTS if incident.name in arguments.names or not arguments.names]
    print("| incident | driver | cause | named after | source |\n|---|---|---|---|---|")
    with Panel(arguments.program, arguments.folder) as panel, ThreadPoolExecutor(arguments.jobs) as pool:
        passed = sum(pool.map(lambda incident: judge(panel, incident), chosen))
    print(f"{passed} of {len(chosen)} passed. The evidence is in {arguments.folder}.")
    return passed != len(chosen)


if __name__ == "__main__":
    sys.exit(main())
