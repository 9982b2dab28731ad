//! Turns ZooKeeper's own files into the znodes of an import: a server's data folder, or one
//! snapshot.

use std::{collections::BTreeMap, path::Path};

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_datadir::{
    DataDir, Lifetime, LoadError, Loaded, StoredAcl, Warning, Znode, is_snapshot, load_snapshot,
};
use menagerie_model::{
    Timestamp,
    znodes::{Acl, ZnodePath, change::MAX_DATA_BYTES, versions::kept_version},
};
use menagerie_wire::ZnodeRecord;

use crate::{Failure, losses};

/// The tree is held in memory, as on the server that wrote it.
const MAX_TREE_BYTES: u64 = 4 << 30;

/// Returns the znodes with parents first, or `None` if `from` is something else. Tells `note` which
/// state they have.
///
/// Fails if the import would lose something, unless the user `accepts_losses`.
pub fn read(
    from: &Path,
    accepts_losses: bool,
    mut note: impl FnMut(&str),
) -> Result<Option<impl ExactSizeIterator<Item = ZnodeRecord> + 'static>, Failure> {
    let Some(loaded) = load(from).map_err(|error| to_failure(from, &error))? else {
        return Ok(None);
    };
    let mut losses = Vec::new();
    if from.is_dir() {
        describe(&loaded).iter().for_each(|line| note(line));
        losses.extend(losses_in_logs(&loaded));
    } else {
        let advice = "For one moment and the later writes, name the folder with the snapshots and \
            the transaction logs";
        losses.push(format!(
            "{} alone has znodes from different moments up to zxid {}. {advice}",
            from.display(),
            loaded.zxid
        ));
    }
    let mut znodes = loaded.tree.into_znodes();
    losses.extend(losses_in_tree(&znodes));
    let ephemerals = znodes.values().filter(|znode| is_ephemeral(znode)).count();
    if ephemerals > 0 {
        note(&format!("warning: ephemeral znodes that are skipped: {ephemerals}"));
    }
    znodes.retain(|path, znode| !ZnodePath::is_reserved(path) && !is_ephemeral(znode));
    znodes.iter().try_for_each(|(path, znode)| check(path, znode))?;
    losses::confirm(&losses, accepts_losses)?.iter().for_each(|warning| note(warning));
    Ok(Some(znodes.into_iter().map(|(path, znode)| to_record(path, znode))))
}

const fn is_ephemeral(znode: &Znode) -> bool {
    matches!(znode.stat.lifetime, Lifetime::Ephemeral(_))
}

fn load(from: &Path) -> Result<Option<Loaded>, LoadError> {
    if from.is_dir() {
        DataDir::find(from)?.map(|data_dir| data_dir.load(MAX_TREE_BYTES)).transpose()
    } else {
        is_snapshot(from).then(|| load_snapshot(from, MAX_TREE_BYTES)).transpose()
    }
}

fn describe(loaded: &Loaded) -> Vec<String> {
    let time = loaded
        .time_ms
        .map(|ms| format!(" of {}", Timestamp::from_ms(ms).rfc3339()))
        .unwrap_or_default();
    let mut lines = vec![format!(
        "Read {} and the logs up to zxid {}{time}",
        loaded.snapshot.display(),
        loaded.zxid
    )];
    lines.extend(losses::describe_digest(loaded.matches_digest));
    let skipped =
        loaded.warnings.iter().filter(|warning| matches!(warning, Warning::SnapshotSkipped(_)));
    lines.extend(skipped.map(|warning| format!("warning: {warning}")));
    lines
}

/// Lists the signs that the logs lack writes.
fn losses_in_logs(loaded: &Loaded) -> Vec<String> {
    let unfinished =
        loaded.warnings.iter().filter(|warning| matches!(warning, Warning::LogUnfinished { .. }));
    let mut losses: Vec<String> = unfinished.map(Warning::to_string).collect();
    if loaded.matches_digest == Some(false) {
        losses.push(format!("{}. Try the files of another member", losses::DIGEST_DIFFERS));
    }
    losses
}

/// Counts what an import doesn't carry over.
fn losses_in_tree(znodes: &BTreeMap<String, Znode>) -> Vec<String> {
    let expiring = znodes
        .values()
        .filter(|znode| matches!(znode.stat.lifetime, Lifetime::Container | Lifetime::Ttl { .. }))
        .count();
    let quotas = znodes
        .keys()
        .filter(|path| ZnodePath::is_reserved(path) && path.ends_with("/zookeeper_limits"))
        .count();
    let counts = [
        ("container and TTL znodes that become persistent", expiring),
        ("quotas that are skipped", quotas),
    ];
    let mut losses: Vec<String> = counts
        .into_iter()
        .filter(|(_, count)| *count > 0)
        .map(|(subject, count)| format!("{subject}: {count}"))
        .collect();
    let root_acl = znodes.get("/").and_then(|root| root.acl.clone()).unwrap_or_default();
    if root_acl.entries().any(|entry| entry.to_string() != "world:anyone:cdrwa") {
        losses.push(
            "/ has an ACL of its own. Znodes that exist keep theirs, so set it afterwards".into(),
        );
    }
    losses
}

/// Refuses a znode before anything is written. A record without an ACL would open it to everyone.
fn check(path: &str, znode: &Znode) -> Result<(), Failure> {
    let acl: Vec<Acl> = znode.acl.iter().flat_map(StoredAcl::entries).collect();
    let problem = if ZnodePath::parse_imported(path).is_err() {
        "is malformed, or has a character that can't be imported".to_owned()
    } else if acl.is_empty() {
        "has an ACL that the snapshot doesn't list. Name the folder with the snapshots and the \
         transaction logs"
            .to_owned()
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
    let version = ZnodePath::parse(&path)
        .ok()
        .and_then(|path| kept_version(&path, Some(data), znode.stat.version));
    ZnodeRecord {
        path,
        version,
        base64: Some(STANDARD.encode(data)),
        null: data.is_empty().then_some(znode.data.is_none()),
        acl: znode.acl.iter().flat_map(StoredAcl::entries).map(|entry| entry.to_string()).collect(),
        sequence: znode.stat.created_children.try_into().unwrap_or(0),
        ..ZnodeRecord::default()
    }
}

fn to_failure(from: &Path, error: &LoadError) -> Failure {
    let advice = match error {
        LoadError::NoLogs => {
            ". Copy those of dataLogDir beside the snapshots, or name one snapshot to import only \
             that"
        }
        LoadError::NoSnapshot => {
            ". Copy those of dataDir beside the logs. ZooKeeper 3.4 writes its first one when it \
             restarts"
        }
        LoadError::SeveralServers { .. } => ". Name the folder of one",
        LoadError::Damaged { .. }
        | LoadError::Gap { .. }
        | LoadError::LogsEndEarly { .. }
        | LoadError::DigestDiffers => {
            ". Copy the files again, the logs last, or use those of another member. Logs from \
             before ZooKeeper 3.4 can't be read"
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
        assert!(
            read(&recording("version-2"), true, |note| notes.push_str(note)).unwrap().is_some()
        );
        for expected in [
            "the logs up to zxid 0x",
            "has the digest",
            "ephemeral znodes that are skipped: 1",
            "become persistent: 2",
        ] {
            assert!(notes.contains(expected), "{notes}");
        }
    }

    #[test]
    fn quota_and_acl_of_the_root_are_losses() {
        let mut znodes = load(&recording("version-2")).unwrap().unwrap().tree.into_znodes();
        znodes.retain(|path, _| path == "/");
        assert_eq!(losses_in_tree(&znodes), [""; 0]);
        let root = Znode { acl: Some(StoredAcl::closed()), ..znodes["/"].clone() };
        znodes.extend(
            ["/", "/zookeeper/quota/app/zookeeper_limits"]
                .map(|path| (path.to_owned(), root.clone())),
        );
        let losses = losses_in_tree(&znodes).join("\n");
        assert!(
            losses.contains("quotas that are skipped: 1")
                && losses.contains("/ has an ACL of its own"),
            "{losses}"
        );
    }

    #[test]
    fn snapshot_is_recognized_under_any_name_and_needs_a_confirmation() {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::copy(recording("version-2/snapshot.0"), &file).unwrap();
        assert!(matches!(read(file.path(), false, |_| {}), Err(Failure::Blocked(_))));
        let mut notes = String::new();
        let paths: Vec<String> = read(file.path(), true, |note| notes.push_str(note))
            .unwrap()
            .unwrap()
            .map(|znode| znode.path)
            .collect();
        assert_eq!(
            (paths, notes.contains("different moments")),
            (vec!["/".to_owned()], true),
            "{notes}"
        );
    }

    #[test]
    fn znode_with_an_unknown_acl_is_refused() {
        let Err(Failure::Usage(message)) = read(&recording("version-2/snapshot.35"), false, |_| {})
        else {
            panic!("it was accepted")
        };
        assert!(message.contains("an ACL that the snapshot doesn't list"), "{message}");
    }
}
