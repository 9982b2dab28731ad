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

use super::NAMESPACE_PREFIX;
use crate::clock::Timestamp;

const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The author of a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Actor {
    Menagerie,
    /// A user with kubectl, played by this test.
    User,
    /// A controller or an operator.
    Controller(String),
}

/// A successful write to the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiWrite {
    pub at: Timestamp,
    pub actor: Actor,
    pub verb: String,
    /// For example `pods`, `pods/eviction` or `statefulsets/scale`.
    pub resource: String,
    pub namespace: String,
    pub name: String,
}

impl ApiWrite {
    /// Returns whether this write deletes or evicts a pod.
    pub fn removes_pod(&self) -> bool {
        self.resource == "pods" && self.verb == "delete" || self.resource == "pods/eviction"
    }

    /// Parses a log line. Returns `None` unless it changed something in one of this test's
    /// namespaces.
    fn parse(line: &str) -> Option<Self> {
        let dry_run =
            ["dryRun=All", r#""dryRun":["All"]"#].iter().any(|dry_run| line.contains(dry_run));
        if dry_run || !line.contains(NAMESPACE_PREFIX) {
            return None;
        }
        let event: Value = serde_json::from_str(line).ok()?;
        let text =
            |path: &str| event.pointer(path).and_then(Value::as_str).unwrap_or_default().to_owned();
        let verb = text("/verb");
        let code = event.pointer("/responseStatus/code").and_then(Value::as_u64)?;
        let resource = text("/objectRef/resource");
        let subresource = text("/objectRef/subresource");
        let is_write =
            matches!(verb.as_str(), "create" | "update" | "patch" | "delete" | "deletecollection");
        // Connecting to a member through the API server is also logged as `create`.
        let is_connection = matches!(subresource.as_str(), "portforward" | "exec" | "log");
        let namespace = text("/objectRef/namespace");
        if !is_write
            || is_connection
            || !(200..300).contains(&code)
            || !namespace.starts_with(NAMESPACE_PREFIX)
        {
            return None;
        }
        let actor = match text("/user/username").as_str() {
            "system:serviceaccount:menagerie:menagerie" => Actor::Menagerie,
            "admin" => Actor::User,
            other => Actor::Controller(other.rsplit(':').next().unwrap_or_default().to_owned()),
        };
        let resource =
            if subresource.is_empty() { resource } else { format!("{resource}/{subresource}") };
        Some(Self {
            at: Timestamp::parse(&text("/requestReceivedTimestamp"))?,
            actor,
            verb,
            resource,
            namespace,
            name: text("/objectRef/name"),
        })
    }
}

/// Tails the log until the receiver is dropped. Skips entries from before this run.
pub async fn follow(log: PathBuf, sender: UnboundedSender<ApiWrite>) {
    let mut reader = None;
    let mut line = String::new();
    let started = Timestamp::now();
    while !sender.is_closed() {
        let lines = reader.get_or_insert_with(|| File::open(&log).map(BufReader::new));
        let read = lines.as_mut().map_or(0, |lines| lines.read_line(&mut line).unwrap_or_default());
        if line.ends_with('\n') {
            // A failed send means that the channel is closed, which ends the loop.
            if let Some(write) = ApiWrite::parse(&line).filter(|write| write.at >= started) {
                drop(sender.send(write));
            }
            line.clear();
        } else if read == 0 {
            // The API server rotates the log when it gets large.
            if lines.as_ref().map_or(true, |lines| is_rotated(lines.get_ref(), &log)) {
                reader = None;
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}

fn is_rotated(file: &File, log: &Path) -> bool {
    let inode =
        |metadata: std::io::Result<fs::Metadata>| metadata.map(|metadata| metadata.ino()).ok();
    fs::exists(log).unwrap_or_default() && inode(file.metadata()) != inode(fs::metadata(log))
}

#[cfg(test)]
mod tests {
    use super::*;

    const DELETED: &str = r#"{"kind":"Event","verb":"delete","requestURI":"/api/v1/namespaces/chaos-own/pods/zk-1","user":{"username":"system:serviceaccount:menagerie:menagerie"},
        "objectRef":{"resource":"pods","namespace":"chaos-own","name":"zk-1","apiVersion":"v1"},"responseStatus":{"code":200},"requestReceivedTimestamp":"2026-11-25T14:02:17.123456Z"}"#;

    #[test]
    fn parse_keeps_only_applied_writes() {
        let write = ApiWrite::parse(DELETED).unwrap();
        assert_eq!(
            (&write.actor, write.name.as_str(), write.at.to_string().as_str()),
            (&Actor::Menagerie, "zk-1", "14:02:17.123")
        );
        assert!(write.removes_pod());
        for (from, to) in [
            (":200", ":409"),
            ("pods/zk-1", "pods/zk-1?dryRun=All"),
            ("\"kind\"", "\"requestObject\":{\"dryRun\":[\"All\"]},\"kind\""),
            ("\"delete\"", "\"get\""),
            ("chaos-own", "orders"),
        ] {
            assert_eq!(ApiWrite::parse(&DELETED.replace(from, to)), None, "{to}");
        }
    }

    #[test]
    fn eviction_is_a_write_but_port_forward_is_not() {
        let with_subresource = |name: &str| {
            DELETED
                .replace("\"delete\"", "\"create\"")
                .replace("\"apiVersion\"", &format!("\"subresource\":\"{name}\",\"apiVersion\""))
        };
        assert!(ApiWrite::parse(&with_subresource("eviction")).unwrap().removes_pod());
        assert_eq!(ApiWrite::parse(&with_subresource("portforward")), None);
    }
}
