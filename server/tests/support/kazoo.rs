//! Runs kazoo, a ZooKeeper client that shares no code with Menagerie's.

use serde_json::Value;
use tokio::process::Command;

use super::environment::program_path;

const PRELUDE: &str = "import json, select, sys
from kazoo.client import KazooClient
from kazoo.security import make_acl, make_digest_acl
zk, root, result = KazooClient(hosts=sys.argv[1], timeout=40), sys.argv[2], None
# The default builds a new selector for every read and write.
zk.handler.select = select.select
zk.start(timeout=60)
zk.sync('/')
";

/// Runs lines of Python that have a client `zk` and the path `root`. Returns what they assign to `result`.
pub async fn kazoo(address: &str, root: &str, lines: &[&str]) -> Value {
    let script = format!("{PRELUDE}{}\nprint(json.dumps(result))\nzk.stop()", lines.join("\n"));
    let mut python = Command::new(std::fs::read_link(program_path("python-kazoo")).unwrap());
    let output = python.args(["-c", &script, address, root]).output().await.unwrap();
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)))
}
