//! The readers against SnapshotFormatter and TxnLogToolkit of the release that wrote the file.

use std::{collections::BTreeSet, io::Read};

use flate2::read::GzDecoder;

use super::*;

fn tool_output(name: &str, file: &Path) -> String {
    let packed = fs::File::open(
        recording(name).join(format!("{}.txt.gz", file.file_name().unwrap().display())),
    )
    .unwrap();
    let mut text = String::new();
    GzDecoder::new(packed).read_to_string(&mut text).unwrap();
    text
}

fn format_znode(path: &str, Znode { data, stat, .. }: &Znode) -> String {
    let [czxid, mzxid, pzxid, owner] =
        [stat.czxid.0, stat.mzxid.0, stat.pzxid.0, stat.lifetime.to_owner()]
            .map(|hex| format!("{hex:#016x}"));
    let Stat { created_children, version, aversion, .. } = stat;
    let data = base64(data.as_deref()).unwrap_or_default();
    format!(
        "{path}  cZxid = {czxid}  mZxid = {mzxid}  pZxid = {pzxid}  cversion = {created_children}  \
         dataVersion = {version}  aclVersion = {aversion}  ephemeralOwner = {owner}  data = {data}"
    )
}

#[test]
fn snapshots_match_snapshot_formatter_in_every_compression() {
    for name in RECORDINGS {
        let snapshots = files(&recording(name), "snapshot.");
        assert!(
            ["gz", "snappy"]
                .iter()
                .all(|ending| snapshots.iter().any(|file| file.extension().unwrap() == *ending))
        );
        for file in snapshots {
            let output = tool_output(name, &file);
            let without_times = |block: &str| {
                block.lines().filter(|line| !line.contains("time = ")).collect::<String>()
            };
            let expected: BTreeSet<String> = output
                .split("----\n")
                .filter(|block| block.starts_with('/'))
                .map(without_times)
                .collect();
            let mut reader = SnapshotReader::new(fs::File::open(&file).unwrap()).unwrap();
            let znodes = reader
                .by_ref()
                .map(Result::unwrap)
                .map(|(path, znode)| format_znode(&path, &znode));
            assert_eq!(znodes.collect::<BTreeSet<_>>(), expected, "{file:?}");

            let sessions = output
                .lines()
                .filter(|line| line.starts_with("0x"))
                .map(|line| line.rsplit_once(", ").unwrap().0.to_owned());
            let read = reader
                .sessions()
                .iter()
                .map(|(session, timeout)| format!("{:#016x}, {timeout}", session.0));
            assert_eq!(read.collect::<BTreeSet<_>>(), sessions.collect(), "{file:?}");
        }
    }
}

/// Returns the words that the tool prints for this change.
fn words(change: &Change) -> Vec<String> {
    let text = |data: &Option<Vec<u8>>| {
        String::from_utf8_lossy(data.as_deref().unwrap_or_default()).into_owned()
    };
    match change {
        Change::Create { path, data, lifetime: Lifetime::Ttl { ms }, .. } => {
            vec!["createTTL".into(), format!("{path},{}", text(data)), format!(",{ms}")]
        }
        Change::Create { path, lifetime: Lifetime::Container, .. } => {
            vec!["createContainer".into(), path.clone()]
        }
        Change::Create { path, .. } => vec!["create".into(), path.clone()],
        Change::Delete { path } => vec!["delete".into(), path.clone()],
        Change::SetData { path, .. } => vec!["setData".into(), path.clone()],
        Change::SetAcl { path, acl, .. } => {
            vec!["setACL".into(), path.clone(), acl.entries().next().unwrap().id]
        }
        Change::Check { path, .. } => vec!["check".into(), path.clone()],
        Change::CreateSession { timeout_ms } => vec![format!("createSession {timeout_ms}")],
        Change::CloseSession { ephemerals } => ["closeSession".into()]
            .into_iter()
            .chain(ephemerals.clone().unwrap_or_default())
            .collect(),
        Change::Refused { .. } => vec!["error".into()],
    }
}

#[test]
fn logs_match_txn_log_toolkit() {
    for name in RECORDINGS {
        for file in files(&recording(name), "log.") {
            let output = tool_output(name, &file);
            let entries: Vec<&str> = output.split(" UTC session ").skip(1).collect();
            let transactions = read_log(&fs::read(&file).unwrap()).unwrap();
            assert_eq!(transactions.len(), entries.len(), "{file:?}");
            for (Transaction { session, cxid, zxid, changes, .. }, entry) in
                transactions.iter().zip(entries)
            {
                assert!(
                    entry.starts_with(&format!("{:#x} cxid {cxid:#x} zxid {zxid} ", session.0)),
                    "{file:?}: {entry}"
                );
                let entry = entry.replace("createTtl", "createTTL");
                assert!(
                    changes.iter().flat_map(words).all(|word| entry.contains(&word)),
                    "{file:?}: {changes:?} is {entry}"
                );
            }
        }
    }
}
