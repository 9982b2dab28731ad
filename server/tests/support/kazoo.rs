//! Runs kazoo, a ZooKeeper client that shares no code with Menagerie's.

use std::{collections::BTreeMap, process::Stdio};

use serde_json::Value;
use tokio::{
    io::{AsyncBufReadExt, BufReader, Lines},
    process::{Child, ChildStdout, Command},
};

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

/// Runs lines of Python that have a client `zk` and the path `root`. Returns what they assign to
/// `result`.
pub async fn kazoo(address: &str, root: &str, lines: &[&str]) -> Value {
    let script = format!("{PRELUDE}{}\nprint(json.dumps(result))\nzk.stop()", lines.join("\n"));
    let output = python().args(["-c", &script, address, root]).output().await.unwrap();
    serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)))
}

/// Works like [`kazoo`], with a client that signs in by SASL.
pub async fn kazoo_as(
    username: &str,
    password: &str,
    address: &str,
    root: &str,
    lines: &[&str],
) -> Value {
    let sasl = "dict(mechanism='DIGEST-MD5', username=sys.argv[3], password=sys.argv[4])";
    let prelude = PRELUDE.replace("KazooClient(", &format!("KazooClient(sasl_options={sasl}, "));
    let script = format!("{prelude}{}\nprint(json.dumps(result))\nzk.stop()", lines.join("\n"));
    let arguments = ["-c", script.as_str(), address, root, username, password];
    let output = python().args(arguments).output().await.unwrap();
    serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)))
}

/// The znodes of a server by path, each with its `data` in Base64, its `acl` and its `stat`.
pub type Tree = BTreeMap<String, Value>;

/// Reads the whole tree, except for `/zookeeper/config`, which each server writes itself. ACLs must
/// permit that.
pub async fn read_tree(address: &str) -> Tree {
    let lines = [
        "import base64, kazoo.protocol.serialization as wire",
        // A server sends each half of a character above U+FFFF by itself.
        "def read_string(buffer, offset):",
        "    data, offset = wire.read_buffer(bytes(buffer), offset)",
        "    return data.decode('utf-8', 'surrogatepass').encode('utf-16', \
         'surrogatepass').decode('utf-16'), offset",
        "wire.read_string = read_string",
        "result, level = [], ['/']",
        "while level:",
        "    replies = [(path, zk.get_async(path), zk.get_acls_async(path), \
         zk.get_children_async(path)) for path in level]",
        "    level = []",
        "    for path, value, acl, children in replies:",
        "        data, stat = value.get()",
        "        acl = [[entry.id.scheme, entry.id.id, entry.perms] for entry in acl.get()[0]]",
        "        result.append({'path': path, 'data': None if data is None else \
         base64.b64encode(data).decode(), 'acl': acl, 'stat': stat._asdict()})",
        "        level += [path.rstrip('/') + '/' + child for child in children.get()]",
    ];
    to_tree(serde_json::from_value(kazoo(address, "/", &lines).await).unwrap())
}

pub fn to_tree(znodes: Vec<Value>) -> Tree {
    let by_path =
        znodes.into_iter().map(|znode| (znode["path"].as_str().unwrap().to_owned(), znode));
    by_path.filter(|(path, _)| path != "/zookeeper/config").collect()
}

/// Asserts that two trees are equal, and shows the first znode that isn't.
pub fn assert_same_tree(actual: &Tree, expected: &Tree, label: &str) {
    for path in actual.keys().chain(expected.keys()) {
        let [actual, expected] =
            [actual, expected].map(|tree| tree.get(path).unwrap_or(&Value::Null));
        assert!(
            actual == expected,
            "{label}: {path} is {:.900} instead of {:.900}",
            actual.to_string(),
            expected.to_string()
        );
    }
}

fn python() -> Command {
    Command::new(std::fs::read_link(program_path("python-kazoo")).unwrap())
}

/// A client that holds an ephemeral znode and keeps writing below `/held`.
pub struct SessionHolder {
    process: Child,
    output: Lines<BufReader<ChildStdout>>,
}

impl SessionHolder {
    pub async fn start(address: &str) -> Self {
        let mut command = python();
        command
            .args(["-c", include_str!("session_holder.py"), address])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .kill_on_drop(true);
        let mut process = command.spawn().unwrap();
        let mut output = BufReader::new(process.stdout.take().unwrap()).lines();
        assert_eq!(output.next_line().await.unwrap().as_deref(), Some("ready"));
        Self { process, output }
    }

    /// Asserts that it still has its session and every acknowledged write, and prints the longest
    /// stalls.
    pub async fn assert_nothing_lost(mut self) {
        drop(self.process.stdin.take());
        let report: Value =
            serde_json::from_str(&self.output.next_line().await.unwrap().expect("a report"))
                .unwrap();
        self.process.wait().await.unwrap();
        println!("{report}");
        assert!(
            report["writes"].as_u64() > Some(0)
                && report["lost"][0].is_null()
                && report["has_session"] == true,
            "{report}"
        );
    }
}
