//! Turns ZooKeeper's own files into the znodes of an import: a server's data folder, or one snapshot.

use std::{collections::BTreeMap, path::Path};

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_datadir::{DataDir, Lifetime, LoadError, Loaded, StoredAcl, Znode, is_snapshot, load_snapshot};
use menagerie_model::{
    Timestamp,
    znodes::{Acl, ZnodePath, change::MAX_DATA_BYTES},
};
use menagerie_wire::ZnodeRecord;

use crate::Failure;

/// The tree is held in memory, as on the server that wrote it.
const MAX_TREE_BYTES: u64 = 4 << 30;

/// Returns the znodes with parents first, or `None` if `from` is something else. Tells `note` which state they have, and what is lost.
pub fn read(from: &Path, mut note: impl FnMut(&str)) -> Result<Option<impl ExactSizeIterator<Item = ZnodeRecord> + 'static>, Failure> {
    let Some(loaded) = load(from).map_err(|error| to_failure(from, &error))? else { return Ok(None) };
    describe(&loaded, from.is_dir()).iter().for_each(|line| note(line));
    let mut znodes = loaded.tree.into_znodes();
    losses(&znodes).iter().for_each(|loss| note(&format!("warning: {loss}")));
    znodes.retain(|path, znode| !ZnodePath::is_reserved(path) && !matches!(znode.stat.lifetime, Lifetime::Ephemeral(_)));
    znodes.iter().try_for_each(|(path, znode)| check(path, znode))?;
    Ok(Some(znodes.into_iter().map(|(path, znode)| to_record(path, znode))))
}

fn load(from: &Path) -> Result<Option<Loaded>, LoadError> {
    if from.is_dir() {
        DataDir::find(from)?.map(|data_dir| data_dir.load(MAX_TREE_BYTES)).transpose()
    } else {
        is_snapshot(from).then(|| load_snapshot(from, MAX_TREE_BYTES)).transpose()
    }
}

fn describe(loaded: &Loaded, has_logs: bool) -> Vec<String> {
    let snapshot = loaded.snapshot.display();
    let zxid = loaded.zxid;
    if !has_logs {
        let advice = "For one moment and the later writes, name the folder with the snapshots and the transaction logs";
        return vec![format!("warning: {snapshot} alone has znodes from different moments up to zxid {zxid}. {advice}")];
    }
    let time = loaded.time_ms.map(|ms| format!(" of {}", Timestamp::from_ms(ms).rfc3339())).unwrap_or_default();
    let digest = match loaded.matches_digest {
        Some(true) => "The tree has the digest that ZooKeeper logged",
        Some(false) => "warning: the tree differs from the digest that ZooKeeper logged. Try the files of another member",
        None => "The logs have no digest to compare the tree with",
    };
    let warnings = loaded.warnings.iter().map(|warning| format!("warning: {warning}"));
    [format!("Read {snapshot} and the logs up to zxid {zxid}{time}"), digest.into()].into_iter().chain(warnings).collect()
}

/// Counts what the client API can't carry over.
fn losses(znodes: &BTreeMap<String, Znode>) -> Vec<String> {
    let count = |has: fn(Lifetime) -> bool| znodes.values().filter(|znode| has(znode.stat.lifetime)).count();
    let quotas = znodes.keys().filter(|path| ZnodePath::is_reserved(path) && path.ends_with("/zookeeper_limits")).count();
    let counts = [
        ("ephemeral znodes that are skipped", count(|lifetime| matches!(lifetime, Lifetime::Ephemeral(_)))),
        (
            "container and TTL znodes that become persistent",
            count(|lifetime| matches!(lifetime, Lifetime::Container | Lifetime::Ttl { .. })),
        ),
        ("quotas that are skipped", quotas),
    ];
    let mut losses: Vec<String> =
        counts.into_iter().filter(|(_, count)| *count > 0).map(|(subject, count)| format!("{subject}: {count}")).collect();
    let root_acl = znodes.get("/").and_then(|root| root.acl.clone()).unwrap_or_default();
    if root_acl.entries().any(|entry| entry.to_string() != "world:anyone:cdrwa") {
        losses.push("/ has an ACL of its own. Znodes that exist keep theirs, so set it afterwards".into());
    }
    losses
}

/// Refuses a znode before anything is written. A record without an ACL would open it to everyone.
fn check(path: &str, znode: &Znode) -> Result<(), Failure> {
    let acl: Vec<Acl> = znode.acl.iter().flat_map(StoredAcl::entries).collect();
    let problem = if ZnodePath::parse_input(path).is_err() {
        "is too long or too deep, or has a character that can't be imported".to_owned()
    } else if acl.is_empty() {
        "has an ACL that the snapshot doesn't list. Name the folder with the snapshots and the transaction logs".to_owned()
    } else if Acl::is_administered_by_password(&acl) {
        "has a password in place of a digest in its ACL, and no other administrator".to_owned()
    } else if znode.data.as_ref().is_some_and(|data| data.len() > MAX_DATA_BYTES) {
        format!("has more than {MAX_DATA_BYTES} bytes, the most that can be imported as one znode")
    } else {
        return Ok(());
    };
    Err(Failure::Usage(format!("{path:?} {problem}")))
}

fn to_record(path: String, znode: Znode) -> ZnodeRecord {
    let data = znode.data.as_deref().unwrap_or_default();
    ZnodeRecord {
        path,
        base64: Some(STANDARD.encode(data)),
        null: data.is_empty().then_some(znode.data.is_none()),
        acl: znode.acl.iter().flat_map(StoredAcl::entries).map(|entry| entry.to_string()).collect(),
        sequence: znode.stat.created_children.try_into().unwrap_or(0),
        ..ZnodeRecord::default()
    }
}

fn to_failure(from: &Path, error: &LoadError) -> Failure {
    let advice = match error {
        LoadError::NoLogs => ". Copy those of dataLogDir beside the snapshots, or name one snapshot to import only that",
        LoadError::NoSnapshot => ". Copy those of dataDir beside the logs. ZooKeeper 3.4 writes its first one when it restarts",
        LoadError::SeveralServers { .. } => ". Name the folder of one",
        LoadError::Damaged { .. } | LoadError::Gap { .. } | LoadError::LogsEndEarly { .. } | LoadError::DigestDiffers => {
            ". Copy the files again, the logs last, or use those of another member. Logs from before ZooKeeper 3.4 can't be read"
        }
        LoadError::Open { .. } | LoadError::TooLarge { .. } => "",
    };
    Failure::Usage(format!("could not read {}: {error}{advice}", from.display()))
}

#[cfg(test)]
mod tests {
    use std::{fs, path::PathBuf};

    use super::*;

    fn recording(path: &str) -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../datadir/fixtures/recorded/3.9.4").join(path)
    }

    #[test]
    fn folder_tells_its_state_and_what_is_lost() {
        let mut notes = String::new();
        assert!(read(&recording("version-2"), |note| notes.push_str(note)).unwrap().is_some());
        for expected in ["the logs up to zxid 0x", "has the digest", "ephemeral znodes that are skipped: 1", "become persistent: 2"] {
            assert!(notes.contains(expected), "{notes}");
        }
    }

    #[test]
    fn snapshot_is_recognized_under_any_name_and_warns() {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::copy(recording("version-2/snapshot.0"), &file).unwrap();
        let mut notes = String::new();
        let paths: Vec<String> = read(file.path(), |note| notes.push_str(note)).unwrap().unwrap().map(|znode| znode.path).collect();
        assert_eq!((paths, notes.contains("different moments")), (vec!["/".to_owned()], true), "{notes}");
    }

    #[test]
    fn znode_with_an_unknown_acl_is_refused() {
        let Err(Failure::Usage(message)) = read(&recording("version-2/snapshot.35"), |_| {}) else { panic!("it was accepted") };
        assert!(message.contains("an ACL that the snapshot doesn't list"), "{message}");
    }
}
