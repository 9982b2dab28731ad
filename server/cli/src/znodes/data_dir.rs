//! Turns ZooKeeper's own files into the znodes of an import: a server's data folder, or one
//! snapshot.

use std::{
    collections::HashSet,
    fs::File,
    io::{self, BufWriter, Seek, Write},
    path::Path,
};

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_backup::{Patches, Until};
use menagerie_datadir::{
    Change, DataDigest, DataDir, Lifetime, LoadError, Replayed, SessionId, StoredAcl, Transaction,
    TreeDigest, Warning, Znode, is_snapshot,
};
use menagerie_model::{
    Timestamp,
    znodes::{Acl, ZnodePath, change::MAX_DATA_BYTES, versions::kept_version},
};
use menagerie_wire::ZnodeRecord;

use super::source::{Znodes, parse};
use crate::{Failure, losses, progress};

const DIGEST_UNKNOWN: &str = "The digest can't show that no transaction is missing, because the \
    logs don't list the ephemeral znodes of ended sessions";

/// Returns the znodes with parents first and their number, or `None` if `from` is something else.
/// Tells `note` which state they have.
///
/// They wait in a temporary file, because only the last one shows whether all can be trusted. Fails
/// if the import would lose something, unless the user `accepts_losses`.
pub fn read(
    from: &Path,
    until: Until,
    accepts_losses: bool,
    mut note: impl FnMut(&str),
) -> Result<Option<(Znodes, u64)>, Failure> {
    let failure = |error| to_failure(from, &error);
    let Some(Contents { replayed, census, records }) =
        read_contents(from, until).map_err(failure)?
    else {
        return Ok(None);
    };
    let checked = replayed.check_digest(&census.digest);
    let mut losses = Vec::new();
    if from.is_dir() {
        describe(&replayed).iter().for_each(|line| note(line));
        losses.extend(doubts(&replayed));
        if census.has_ended_sessions && !matches!(checked, Ok(None | Some(true))) {
            losses.push(DIGEST_UNKNOWN.into());
        } else {
            match losses::describe_digest(checked.map_err(failure)?) {
                Some(line) => note(&line),
                None => losses
                    .push(format!("{}. Try the files of another member", losses::DIGEST_DIFFERS)),
            }
        }
    } else {
        let advice = "For one moment and the later writes, name the folder with the snapshots and \
            the transaction logs";
        losses.push(format!(
            "{} alone has znodes from different moments up to zxid {}. {advice}",
            from.display(),
            replayed.zxid
        ));
    }
    losses.extend(census.losses());
    if census.ephemerals > 0 {
        note(&format!("warning: ephemeral znodes that are skipped: {}", census.ephemerals));
    }
    if let Some(refusal) = census.refusal {
        return Err(refusal);
    }
    losses::confirm(&losses, accepts_losses)?.iter().for_each(|warning| note(warning));
    progress::set("Sorting the znodes");
    Ok(Some((parse(Box::new(records), |_| {})?, census.imported)))
}

struct Contents {
    replayed: Replayed,
    census: Census,
    /// The znodes to import, as a JSON array. Reading one sorts it, so each znode comes soon after
    /// its parent.
    records: File,
}

fn read_contents(from: &Path, until: Until) -> Result<Option<Contents>, LoadError> {
    let mut patches = Patches::default();
    let mut census = Census::default();
    let replayed = if from.is_dir() {
        let Some(data_dir) = DataDir::find(from)? else { return Ok(None) };
        let visit = |transaction: Transaction| {
            if let [Change::CloseSession { ephemerals: None }] = transaction.changes[..] {
                census.unlisted_ends.insert(transaction.session);
            }
            patches.apply(transaction, |_| true)
        };
        match until {
            Until::End => data_dir.replay(visit)?,
            Until::Zxid(zxid) => data_dir.replay_until(zxid, visit)?,
            Until::Time(at) => data_dir.replay_until(data_dir.find_zxid_before(at.ms())?, visit)?,
        }
    } else if is_snapshot(from) && until == Until::End {
        Replayed::from_snapshot(from)?
    } else {
        return Ok(None);
    };
    let mut merger = patches.finish().map_err(LoadError::TempFile)?;
    let mut writer = BufWriter::new(tempfile::tempfile().map_err(LoadError::TempFile)?);
    let mut store = |path: &str, znode: Znode| -> io::Result<()> {
        if census.add(path, &znode) {
            writer.write_all(if census.imported == 1 { b"[\n" } else { b",\n" })?;
            serde_json::to_writer(&mut writer, &to_record(path.to_owned(), znode))?;
            progress::set(format!("Checked {} znodes", census.imported));
        }
        Ok(())
    };
    for result in replayed.read_snapshot()? {
        let (path, znode) = result?;
        if let Some(merged) = merger.merge(&path, znode).map_err(LoadError::TempFile)? {
            store(&path, merged).map_err(LoadError::TempFile)?;
        }
    }
    merger.visit_created(store).map_err(LoadError::TempFile)?;
    writer.write_all(b"]").map_err(LoadError::TempFile)?;
    writer.rewind().map_err(LoadError::TempFile)?;
    Ok(Some(Contents { replayed, census, records: writer.into_parts().0 }))
}

/// The digest of the tree, and the counts of what is imported and what is lost.
#[derive(Default)]
struct Census {
    /// The sessions whose end doesn't list their znodes, as without `closeSessionTxn.enabled`.
    unlisted_ends: HashSet<SessionId>,
    /// Whether such an end removed a znode. Its parent's stat, and so the digest, is then unknown.
    has_ended_sessions: bool,
    digest: TreeDigest,
    imported: u64,
    ephemerals: u64,
    expiring: u64,
    quotas: u64,
    has_root_acl: bool,
    /// Why the first znode that can't be imported can't be.
    refusal: Option<Failure>,
}

impl Census {
    /// Counts a znode, and returns whether it is imported.
    fn add(&mut self, path: &str, znode: &Znode) -> bool {
        self.digest.add(path, DataDigest::new(path, znode.data.as_deref()), &znode.stat);
        match znode.stat.lifetime {
            Lifetime::Ephemeral(owner) => {
                if self.unlisted_ends.contains(&owner) {
                    self.has_ended_sessions = true;
                } else {
                    self.ephemerals += 1;
                }
                return false;
            }
            Lifetime::Container | Lifetime::Ttl { .. } => self.expiring += 1,
            _ => {}
        }
        if ZnodePath::is_reserved(path) {
            self.quotas += u64::from(path.ends_with("/zookeeper_limits"));
            return false;
        }
        if path == "/" {
            let mut entries = znode.acl.iter().flat_map(StoredAcl::entries);
            self.has_root_acl = entries.any(|entry| entry.to_string() != "world:anyone:cdrwa");
        }
        if self.refusal.is_none() {
            self.refusal = check(path, znode).err();
        }
        self.imported += 1;
        true
    }

    /// Lists what an import doesn't carry over.
    fn losses(&self) -> Vec<String> {
        let counts = [
            ("container and TTL znodes that become persistent", self.expiring),
            ("quotas that are skipped", self.quotas),
        ];
        let mut losses: Vec<String> = counts
            .into_iter()
            .filter(|(_, count)| *count > 0)
            .map(|(subject, count)| format!("{subject}: {count}"))
            .collect();
        if self.has_root_acl {
            losses.push(
                "/ has an ACL of its own. Znodes that exist keep theirs, so set it afterwards"
                    .into(),
            );
        }
        losses
    }
}

fn describe(replayed: &Replayed) -> Vec<String> {
    let time = replayed
        .time_ms
        .map(|ms| format!(" of {}", Timestamp::from_ms(ms).rfc3339()))
        .unwrap_or_default();
    let mut lines = vec![format!(
        "Read {} and the logs up to zxid {}{time}",
        replayed.snapshot.display(),
        replayed.zxid
    )];
    let skipped =
        replayed.warnings.iter().filter(|warning| matches!(warning, Warning::SnapshotSkipped(_)));
    lines.extend(skipped.map(|warning| format!("warning: {warning}")));
    lines
}

fn doubts(replayed: &Replayed) -> impl Iterator<Item = String> {
    let is_doubt = |warning: &&Warning| !matches!(warning, Warning::SnapshotSkipped(_));
    replayed.warnings.iter().filter(is_doubt).map(Warning::to_string)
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

pub(super) fn to_failure(from: &Path, error: &LoadError) -> Failure {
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
        LoadError::TempFile(_) => {
            ". TMPDIR needs room for all znodes, and the logs may change at most 4 GB"
        }
        LoadError::TooEarly => ". Choose a later point, or add an older snapshot with its logs",
        LoadError::Open { .. } | LoadError::NoSuchTransaction { .. } => "",
    };
    Failure::Usage(format!("could not read {}: {error}{advice}", from.display()))
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeMap, fs, ops::ControlFlow, path::PathBuf};

    use menagerie_datadir::Tree;
    use menagerie_model::Zxid;

    use super::*;

    fn recording(path: &str) -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../datadir/fixtures/recorded/3.9.4").join(path)
    }

    #[test]
    fn folder_tells_its_state_and_what_is_lost() {
        let mut notes = String::new();
        assert!(
            read(&recording("version-2"), Until::End, true, |note| notes.push_str(note))
                .unwrap()
                .is_some()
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
    fn streamed_znodes_are_those_of_the_loaded_tree_in_order() {
        for name in ["3.6.4", "3.7.2", "3.8.6", "3.9.4", "3.9.4-without-digests"] {
            let folder = recording("..").join(name);
            let tree = DataDir::find(&folder).unwrap().unwrap().load().unwrap().tree;
            let (znodes, total) = read(&folder, Until::End, true, |_| {}).unwrap().unwrap();
            let mut streamed = BTreeMap::new();
            for record in znodes.map(Result::unwrap) {
                assert!(streamed.keys().next_back().is_none_or(|last| *last < record.path));
                streamed.insert(record.path.clone(), serde_json::to_value(record).unwrap());
            }
            let mut expected = BTreeMap::new();
            for (path, znode) in tree.znodes() {
                if !ZnodePath::is_reserved(path)
                    && !matches!(znode.stat.lifetime, Lifetime::Ephemeral(_))
                {
                    let record = to_record(path.clone(), znode.clone());
                    expected.insert(path.clone(), serde_json::to_value(record).unwrap());
                }
            }
            assert_eq!((total, streamed), (expected.len() as u64, expected), "{name}");
        }
    }

    #[test]
    fn folder_is_read_up_to_each_transaction() {
        let folder = recording("version-2");
        let mut trees = Vec::new();
        let mut tree = Tree::from_snapshot(&recording("version-2/snapshot.0")).unwrap();
        let follow = |_, transaction: &Transaction| {
            tree.apply(transaction.clone());
            let persistent = tree.znodes().iter().filter(|(path, znode)| {
                !ZnodePath::is_reserved(path)
                    && !matches!(znode.stat.lifetime, Lifetime::Ephemeral(_))
            });
            trees.push((
                transaction.zxid,
                persistent.map(|(path, _)| path.clone()).collect::<Vec<_>>(),
            ));
            ControlFlow::Continue(())
        };
        DataDir::find(&folder).unwrap().unwrap().visit_logs(follow).unwrap();
        for (zxid, expected) in trees.into_iter().step_by(7) {
            let mut notes = String::new();
            let read = read(&folder, Until::Zxid(zxid), true, |note| notes.push_str(note));
            let paths: Vec<_> = read.unwrap().unwrap().0.map(|znode| znode.unwrap().path).collect();
            assert_eq!(paths, expected, "{zxid}");
            assert!(notes.contains("has the digest"), "{zxid}: {notes}");
        }
        for until in [Until::Zxid(Zxid(0xffff)), Until::Time(Timestamp::from_ms(0))] {
            assert!(matches!(read(&folder, until, true, |_| {}), Err(Failure::Usage(_))));
        }
    }

    #[test]
    fn quota_and_acl_of_the_root_are_losses() {
        let tree = Tree::from_snapshot(&recording("version-2/snapshot.0")).unwrap();
        let mut root = tree.znodes()["/"].clone();
        let mut census = Census::default();
        census.add("/", &root);
        assert_eq!(census.losses(), [""; 0]);
        root.acl = Some(StoredAcl::closed());
        assert!(census.add("/", &root));
        assert!(!census.add("/zookeeper/quota/app/zookeeper_limits", &root));
        let losses = census.losses().join("\n");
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
        assert!(matches!(read(file.path(), Until::End, false, |_| {}), Err(Failure::Blocked(_))));
        let mut notes = String::new();
        let paths: Vec<String> = read(file.path(), Until::End, true, |note| notes.push_str(note))
            .unwrap()
            .unwrap()
            .0
            .map(|znode| znode.unwrap().path)
            .collect();
        assert_eq!(
            (paths, notes.contains("different moments")),
            (vec!["/".to_owned()], true),
            "{notes}"
        );
    }

    #[test]
    fn znode_with_an_unknown_acl_is_refused() {
        let Err(Failure::Usage(message)) =
            read(&recording("version-2/snapshot.35"), Until::End, false, |_| {})
        else {
            panic!("it was accepted")
        };
        assert!(message.contains("an ACL that the snapshot doesn't list"), "{message}");
    }
}
