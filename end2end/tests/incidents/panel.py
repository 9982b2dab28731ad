"""Runs an unmodified Menagerie with the permissions of its chart, and calls its REST API."""

import http.cookiejar
import json
import os
import secrets
import socket
import subprocess
import time
import urllib.error
import urllib.parse
import urllib.request

CLUSTER = "incidents"
VERSIONS = [("3.9.7", "zookeeper", "stateful_set"), ("3.9.7", "pravega-zookeeper", "pravega")]


def wait_for(what, seconds, probe):
    """Returns the first result of `probe` that is true."""
    deadline = time.monotonic() + seconds
    while not (result := probe()):
        assert time.monotonic() < deadline, f"waited {seconds} s for {what}"
        time.sleep(1)
    return result


class Panel:
    def __init__(self, program, folder):
        with socket.create_server(("127.0.0.1", 0)) as free:
            listen = f"127.0.0.1:{free.getsockname()[1]}"
        self.url, self.program, self.folder = f"http://{listen}", program, folder
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar()))
        self.password = secrets.token_urlsafe()
        (folder / "backups").mkdir()
        (folder / "password").touch(mode=0o600)
        (folder / "password").write_text(self.password)
        versions = (f"[[versions]]\nversion = '{tag}'\nimage = 'docker.io/local/{image}:{tag}'\ndriver = '{driver}'\n" for tag, image, driver in VERSIONS)
        (folder / "menagerie.toml").write_text(f"""
listen = '{listen}'
database_url = '{os.environ["DATABASE_URL"]}'
first_admin = {{ name = 'admin', password_file = '{folder}/password' }}
session = {{ secure_cookie = false }}
limits = {{ per_second = 1000, burst = 10000 }}
operation = {{ steady_s = 4, watch_s = 2 }}
log = {{ format = 'text', filter = 'warn,menagerie_engine=info,menagerie_tasks::ensemble::crash_log=debug' }}
backup = {{ folder = '{folder}/backups', ensembles = [] }}
[[clusters]]
name = '{CLUSTER}'
kubeconfig = '{os.environ["INCIDENTS_PANEL_KUBECONFIG"]}'
{"".join(versions)}""")

    def __enter__(self):
        # Every variable with this prefix would be read as a setting.
        environment = {name: value for name, value in os.environ.items() if not name.startswith("MENAGERIE_")}
        with open(self.folder / "log", "a") as log:
            command = [self.program, "serve", "--config", self.folder / "menagerie.toml"]
            self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=environment)
        try:
            wait_for("Menagerie to start", 90, self.sign_in)
        except AssertionError:
            self.process.kill()
            raise
        return self

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait()

    def sign_in(self):
        form = urllib.parse.urlencode({"name": "admin", "password": self.password, "next": "/api/v1/ensembles"}).encode()
        try:
            self.send("/login", form, "application/x-www-form-urlencoded")
            return self.get("ensembles")
        except (OSError, AssertionError):
            return None

    def send(self, path, body=None, content_type="application/json"):
        """Returns the response's text, or `None` if nothing is at the path or the plan is outdated."""
        request = urllib.request.Request(self.url + path, body, {"content-type": content_type, "sec-fetch-site": "same-origin"})
        try:
            with self.opener.open(request, timeout=120) as response:
                return response.read().decode()
        except urllib.error.HTTPError as error:
            problem = error.read().decode()
            assert error.code == 404 and body is None or "plan_outdated" in problem, f"{path}: {error.code} {problem[:600]}"
            return None

    def get(self, path):
        return json.loads(self.send(f"/api/v1/{path}") or "null")

    def start(self, path, body):
        """Plans a change, confirms that plan and returns the operation's ID."""
        body = {**body, "reason": "An incident"}

        def confirm():
            plan = json.loads(self.send(f"/api/v1/{path}?dryRun=true", json.dumps(body).encode()))
            assert plan["verdict"] != "blocked", [guard["fact"] for guard in plan["guards"] if guard["outcome"] == "blocks"]
            return self.send(f"/api/v1/{path}", json.dumps({**body, "plan": plan["fingerprint"]}).encode())

        # The other incidents change what is free on the node.
        return json.loads(wait_for("a plan that stays current", 30, confirm))["id"]

    def finish(self, operation, state="succeeded"):
        def ended():
            current = self.get(f"operations/{operation}")
            return current["state"] in ("succeeded", "failed", "paused", "aborted") and current

        result = wait_for("the operation to end", 900, ended)
        assert result["state"] == state, f"{result['headline']}: {result['why']}"
