//! Imports a tree. Existing znodes are left unchanged unless the caller asks to replace them.

use std::sync::Arc;

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb, Zxid,
    action::create::{Field, FieldFault},
    audit::AuditAction,
    znode::{
        Acl, ZnodePath,
        change::{ZnodeDeed, ZnodeFault, ZnodeMode, ZnodeObstacle, parse_acl},
        import::ImportPage,
    },
};
use menagerie_zookeeper::{
    name_list::NameRange,
    session::Session,
    znodes::{Answer, Counter, ReadError, Write},
};
use serde_json::json;

use super::{
    Trouble, acl_bytes,
    change::{Recorded, blocked, invalid, is_kept_from, is_of_clients},
    counters,
    piece::Record,
};
use crate::{Services, operation::checked};

/// The maximum size of a file imported through the web UI.
pub const FILE: usize = 2_000_000;
const NAMED: usize = 20;
/// The maximum total size of the copies of a substitute ACL in one batch of records.
const MAX_SUBSTITUTED_BYTES: usize = 12 << 20;

/// The result of an import or its dry run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Imported {
    /// The number of the audit entry, or `None` if nothing was written.
    pub number: Option<i64>,
    pub created: u64,
    pub replaced: u64,
    /// The number of znodes that already had the same data.
    pub same: u64,
    /// The number of znodes that have different data and were left unchanged.
    pub conflicts: u64,
    pub first: Vec<ZnodePath>,
    /// Parents whose sequence counters were not carried over, or would not be.
    pub counters_behind: Vec<ZnodePath>,
}

impl Services {
    /// Returns the import page. Requires permission to write znodes.
    pub fn open_import(&self, cx: &OpContext, name: &EnsembleName) -> Result<ImportPage> {
        cx.authorize(Verb::ZnodeWrite, name)?;
        self.status_of(name)?;
        Ok(ImportPage { ensemble: name.clone(), most: FILE as u64, found: None })
    }

    /// Returns whether the ensemble has no znodes created by clients.
    pub(crate) async fn is_empty(&self, cx: &OpContext, name: &EnsembleName) -> Result<bool> {
        let root = ZnodePath::root();
        self.status_of(name)?;
        let session = self.session_of(cx, name, &root).await?;
        // The start of a long list is enough, because only a few names are internal.
        let names = session.names(&root, NameRange::default()).await.map_err(|error| Trouble::from(error).into_error(name, &root))?;
        Ok(!names.iter().any(|child| is_of_clients(&root.child(child))))
    }

    /// Creates missing znodes. Overwrites those with different data only if `replace` is set.
    pub async fn import_znodes(
        self: &Arc<Self>,
        cx: &OpContext,
        name: &EnsembleName,
        records: Vec<Record>,
        (replace, reason, dry_run): (bool, &str, bool),
    ) -> Result<Imported> {
        cx.authorize(Verb::ZnodeWrite, name)?;
        for record in &records {
            cx.authorize_at(Verb::ZnodeWrite, name, &record.path)?;
            if is_kept_from(ZnodeDeed::Write, &record.path) {
                return Err(blocked(&record.path, ZnodeObstacle::Reserved));
            }
        }
        self.import(cx, name, records, (replace, reason, dry_run)).await
    }

    async fn import(
        self: &Arc<Self>,
        cx: &OpContext,
        name: &EnsembleName,
        records: Vec<Record>,
        (replace, reason, dry_run): (bool, &str, bool),
    ) -> Result<Imported> {
        self.status_of(name)?;
        let Some(first) = records.first().map(|record| record.path.clone()) else { return Ok(Imported::default()) };
        let reason = if dry_run { "" } else { checked(reason)? };
        let session = self.session_of(cx, name, &first).await?;
        let there = there(&session, &records).await.map_err(|error| Trouble::from(error).into_error(name, &first))?;
        let (mut imported, mut writes) = (Imported::default(), Vec::new());
        let mut counters = Vec::new();
        for (record, there) in records.into_iter().zip(there) {
            counters.extend(record.counter().filter(|_| !matches!(there, There::Kept)));
            match there {
                There::Same => imported.same += 1,
                There::Missing if record.has_hidden_digests() => return Err(blocked(&record.path, ZnodeObstacle::HiddenAcl)),
                There::Missing if self.relies_on_password(name, &session, &record.acl) => {
                    return Err(invalid((Field::Acl, FieldFault::Znode(ZnodeFault::NotADigest))));
                }
                There::Missing => {
                    imported.created += 1;
                    let Record { path, data, acl, .. } = record;
                    writes.push(Write::Create { path, data, acl, mode: ZnodeMode::Persistent, ttl_s: None, sequence: None });
                }
                There::Other { version, czxid } if replace => {
                    imported.replaced += 1;
                    writes.push(Write::Set { path: record.path, data: record.data, version, czxid: Some(czxid) });
                }
                There::Other { .. } | There::Kept => {
                    imported.conflicts += 1;
                    if imported.first.len() < NAMED {
                        imported.first.push(record.path);
                    }
                }
            }
        }
        let failed = |trouble: Trouble| trouble.into_error(name, &first);
        let missing = counters::missing_after(&session, &counters, &writes).await.map_err(failed)?;
        if dry_run || (writes.is_empty() && missing.iter().all(|steps| *steps == 0)) {
            self.check_sizes(name, &session, &writes).await.map_err(failed)?;
            let counters_behind = counters::unaffordable(counters.iter().map(|counter| &counter.parent).zip(missing));
            return Ok(Imported { counters_behind, ..imported });
        }
        let about = json!({ "znode": first, "created": imported.created, "replaced": imported.replaced });
        let recorded = Recorded {
            action: AuditAction::ImportZnodes,
            reason,
            path: first,
            about,
            undoes: None,
            counters,
            needs_undo: false,
            clears: None,
        };
        let changed = self.write(cx, name, session, writes, recorded).await?;
        Ok(Imported { number: Some(changed.number), counters_behind: changed.counters_behind, ..imported })
    }

    /// Returns whether an ACL depends on an entry that has a password in place of a digest.
    ///
    /// An export may contain such entries without needing them, left over from a mistake.
    fn relies_on_password(&self, name: &EnsembleName, session: &Session, acl: &[Acl]) -> bool {
        let has_other_admin = acl.iter().any(|entry| entry.admin && !entry.has_invalid_digest());
        acl.iter().any(Acl::has_invalid_digest) && (!has_other_admin || self.locks_out(name, session, acl))
    }

    /// Advances the counters of znodes that earlier imports created. Their children must already exist, or the counters end up too high.
    pub async fn import_counters(
        self: &Arc<Self>,
        cx: &OpContext,
        name: &EnsembleName,
        mut counters: Vec<Counter>,
        reason: &str,
        dry_run: bool,
    ) -> Result<Vec<ZnodePath>> {
        counters.iter().try_for_each(|counter| cx.authorize_at(Verb::ZnodeWrite, name, &counter.parent))?;
        counters.retain(|counter| is_of_clients(&counter.parent));
        let Some(first) = counters.first().map(|counter| counter.parent.clone()) else { return Ok(Vec::new()) };
        self.status_of(name)?;
        let session = self.session_of(cx, name, &first).await?;
        let missing = session.missing_steps(&counters).await.map_err(|error| Trouble::from(error).into_error(name, &first))?;
        if dry_run || missing.iter().all(|steps| *steps == 0) {
            return Ok(counters::unaffordable(counters.iter().map(|counter| &counter.parent).zip(missing)));
        }
        let about = json!({ "znode": first, "counters": missing.iter().filter(|steps| **steps > 0).count() });
        let recorded = Recorded {
            action: AuditAction::ImportZnodes,
            reason: checked(reason)?,
            path: first,
            about,
            undoes: None,
            counters,
            needs_undo: false,
            clears: None,
        };
        Ok(self.write(cx, name, session, Vec::new(), recorded).await?.counters_behind)
    }
}

enum There {
    Missing,
    Same,
    /// Has different data that a client or an operator relies on. Changing it requires typing its name as confirmation.
    Kept,
    Other {
        version: i32,
        czxid: Zxid,
    },
}

async fn there(session: &Session, records: &[Record]) -> Result<Vec<There>, ReadError> {
    let paths: Vec<ZnodePath> = records.iter().map(|record| record.path.clone()).collect();
    let judge = |index: usize, answer| match answer {
        Answer::Data(data, _) if records[index].has_data(data.as_deref()) => Ok(There::Same),
        Answer::Data(_, stat) if stat.is_ephemeral() || !is_of_clients(&paths[index]) => Ok(There::Kept),
        Answer::Data(_, stat) => Ok(There::Other { version: stat.version, czxid: stat.czxid }),
        Answer::Denied => Err(ReadError::NoAuth),
        Answer::Gone | Answer::Children(_) => Ok(There::Missing),
    };
    session.look_at(&paths, judge).await
}

/// Parses the ACL entries that replace hidden digests. Empty text gives no entries.
pub fn substitute_acl(text: &str) -> Result<Vec<Acl>> {
    let wrong = |fault| invalid((Field::Acl, FieldFault::Znode(fault)));
    let acl = parse_acl(text).map_err(wrong)?;
    // `auth` would expand to the identity of the restoring session.
    if let Some(entry) = acl.iter().find(|entry| entry.scheme == "auth") {
        return Err(wrong(ZnodeFault::bad_acl_entry(&entry.to_string())));
    }
    if acl.iter().any(Acl::is_masked) { Err(wrong(ZnodeFault::NotADigest)) } else { Ok(acl) }
}

/// Replaces hidden digests with `substitute`, and returns the number of records changed.
pub fn substitute_hidden_digests(records: &mut [Record], substitute: &[Acl]) -> Result<u64> {
    let mut hidden: Vec<_> = records.iter_mut().filter(|record| !substitute.is_empty() && record.has_hidden_digests()).collect();
    let (bytes, most) = (acl_bytes(substitute) as u64, (MAX_SUBSTITUTED_BYTES / hidden.len().max(1)) as u64);
    if bytes > most {
        return Err(invalid((Field::Acl, FieldFault::Znode(ZnodeFault::TooLong { bytes, most }))));
    }
    for record in &mut hidden {
        record.acl.retain(|entry| !entry.is_masked());
        record.acl.extend_from_slice(substitute);
    }
    Ok(hidden.len() as u64)
}
