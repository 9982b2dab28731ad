//! Reads writes and their authors from the API server's audit log.

use std::{
    fs::{self, File},
    io::{BufRead, BufReader},
    os::unix::fs::MetadataExt,
    path::{Path, PathBuf},
    time::Duration,
};

use serde_json::Value;
use tokio::{sync::mpsc::UnboundedSender, time::sleep};

use super::PREFIX;
use crate::clock::At;

const EVERY: Duration = Duration::from_millis(200);

/// The author of a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Who {
    Panel,
    /// A user with kubectl, played by this test.
    Somebody,
    /// A controller or an operator.
    Controller(String),
}

/// A successful write to the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Act {
    pub at: At,
    pub who: Who,
    pub verb: String,
    /// For example `pods`, `pods/eviction` or `statefulsets/scale`.
    pub resource: String,
    pub namespace: String,
    pub name: String,
}

impl Act {
    /// Returns whether this write deletes or evicts a pod.
    pub fn ends_pod(&self) -> bool {
        self.resource == "pods" && self.verb == "delete" || self.resource == "pods/eviction"
    }

    /// Parses a log line. Returns `None` unless it changed something in one of this test's namespaces.
    fn read(line: &str) -> Option<Self> {
        let tried = ["dryRun=All", r#""dryRun":["All"]"#].iter().any(|tried| line.contains(tried));
        if tried || !line.contains(PREFIX) {
            return None;
        }
        let asked: Value = serde_json::from_str(line).ok()?;
        let text = |path: &str| asked.pointer(path).and_then(Value::as_str).unwrap_or_default().to_owned();
        let (verb, code) = (text("/verb"), asked.pointer("/responseStatus/code").and_then(Value::as_u64)?);
        let (resource, subresource) = (text("/objectRef/resource"), text("/objectRef/subresource"));
        let writes = matches!(verb.as_str(), "create" | "update" | "patch" | "delete" | "deletecollection");
        // Connecting to a member through the API server is also logged as `create`.
        let looks = matches!(subresource.as_str(), "portforward" | "exec" | "log");
        let namespace = text("/objectRef/namespace");
        if !writes || looks || !(200..300).contains(&code) || !namespace.starts_with(PREFIX) {
            return None;
        }
        let who = match text("/user/username").as_str() {
            "system:serviceaccount:menagerie:menagerie" => Who::Panel,
            "admin" => Who::Somebody,
            other => Who::Controller(other.rsplit(':').next().unwrap_or_default().to_owned()),
        };
        let resource = if subresource.is_empty() { resource } else { format!("{resource}/{subresource}") };
        Some(Self { at: At::read(&text("/requestReceivedTimestamp"))?, who, verb, resource, namespace, name: text("/objectRef/name") })
    }
}

/// Tails the log until the receiver is dropped. Skips entries from before this run.
pub async fn follow(log: PathBuf, tell: UnboundedSender<Act>) {
    let (mut reader, mut line, began) = (None, String::new(), At::now());
    while !tell.is_closed() {
        let lines = reader.get_or_insert_with(|| File::open(&log).map(BufReader::new));
        let read = lines.as_mut().map_or(0, |lines| lines.read_line(&mut line).unwrap_or_default());
        if line.ends_with('\n') {
            // A failed send means that the channel is closed, which ends the loop.
            if let Some(act) = Act::read(&line).filter(|act| act.at >= began) {
                drop(tell.send(act));
            }
            line.clear();
        } else if read == 0 {
            // The API server rotates the log when it gets large.
            if lines.as_ref().map_or(true, |lines| renamed(lines.get_ref(), &log)) {
                reader = None;
            }
            sleep(EVERY).await;
        }
    }
}

fn renamed(open: &File, log: &Path) -> bool {
    let inode = |metadata: std::io::Result<fs::Metadata>| metadata.map(|metadata| metadata.ino()).ok();
    fs::exists(log).unwrap_or_default() && inode(open.metadata()) != inode(fs::metadata(log))
}

#[cfg(test)]
mod tests {
    use super::*;

    const DELETED: &str = r#"{"kind":"Event","verb":"delete","requestURI":"/api/v1/namespaces/harm-own/pods/zk-1","user":{"username":"system:serviceaccount:menagerie:menagerie"},
        "objectRef":{"resource":"pods","namespace":"harm-own","name":"zk-1","apiVersion":"v1"},"responseStatus":{"code":200},"requestReceivedTimestamp":"2026-11-25T14:02:17.123456Z"}"#;

    #[test]
    fn parse_keeps_only_applied_writes() {
        let act = Act::read(DELETED).unwrap();
        assert_eq!((&act.who, act.name.as_str(), act.at.to_string().as_str()), (&Who::Panel, "zk-1", "14:02:17.123"));
        assert!(act.ends_pod());
        for (from, to) in [
            (":200", ":409"),
            ("pods/zk-1", "pods/zk-1?dryRun=All"),
            ("\"kind\"", "\"requestObject\":{\"dryRun\":[\"All\"]},\"kind\""),
            ("\"delete\"", "\"get\""),
            ("harm-own", "orders"),
        ] {
            assert_eq!(Act::read(&DELETED.replace(from, to)), None, "{to}");
        }
    }

    #[test]
    fn eviction_is_a_write_but_port_forward_is_not() {
        let sub = |name: &str| {
            DELETED.replace("\"delete\"", "\"create\"").replace("\"apiVersion\"", &format!("\"subresource\":\"{name}\",\"apiVersion\""))
        };
        assert!(Act::read(&sub("eviction")).unwrap().ends_pod());
        assert_eq!(Act::read(&sub("portforward")), None);
    }
}
