//! Puts prepared writes before the policies, and applies them at once or stores them with a
//! request.
//!
//! The rules are chosen by the writes, not by the form that produced them: a move also deletes, and
//! so does the undo of a creation. A request holds the writes themselves, each with the version
//! that it expects, so exactly what was approved is applied.

use std::collections::HashMap;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    requests::direct_change::{
        Effect, MAX_BYTES, MAX_DATA_WRITES, MAX_WRITES, ZnodeEffect, common_ancestor,
    },
    znodes::change::ClearFilter,
    znodes::{
        Stat, ZnodePath,
        change::{NoUndo, ZnodeBlocker, ZnodeMode},
    },
};
use menagerie_view::requests::page::Submitted;
use menagerie_zookeeper::{
    session::Session,
    znodes::{Counter, StatResult, Write, quota},
};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use uuid::Uuid;

use super::{AppliedChange, ChangeRecord, ZnodeAccessError, blocked, clear, undo::raise_counters};
use crate::{
    admission::direct::Handling,
    audit::audited::Change,
    znodes::{ZnodeService, versions},
};

/// The payload of a request: the writes, and the parts of their [`ChangeRecord`] that the request
/// lacks.
#[derive(Serialize, Deserialize)]
pub(crate) struct RequestedWrites {
    pub(super) writes: Vec<Write>,
    pub(super) counters: Vec<(ZnodePath, u32)>,
    /// If this is `None`, the approver was promised an undo.
    pub(super) no_undo: Option<NoUndo>,
    pub(super) requester: Uuid,
    result_path: ZnodePath,
    details: Value,
    undoes: Option<i64>,
    cleared_children: Option<u64>,
}

impl ZnodeService {
    /// Applies authorised writes if the policies allow it now, or files a request. `session` was
    /// opened for the znode `selected`.
    pub(in crate::znodes) async fn submit_writes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        selected: &ZnodePath,
        session: Session,
        mut writes: Vec<Write>,
        record: ChangeRecord<'_>,
    ) -> Result<Submitted<AppliedChange>> {
        versions::complete(&mut writes);
        // An undo may hold the only copy of the data, so it goes ahead and reports the version
        // afterwards.
        if record.undoes.is_none() {
            versions::check(&writes)?;
        }
        let mut verbs: Vec<Verb> = writes.iter().map(required_verb).map(|(verb, _)| verb).collect();
        verbs.dedup();
        let decision = self.admission.znode_decision(name, &verbs).await?;
        let change = Change {
            action: record.action,
            reason: record.reason,
            ensemble: Some(name),
            details: record.details.clone(),
        };
        if self.admission.admit_change(cx, &change, decision.as_ref()).await? == Handling::Run {
            return self
                .write_audited(cx, name, session, writes, record)
                .await
                .map(Submitted::Started);
        }
        if !fits_request(&writes, &record.counters) {
            return Err(blocked(selected, ZnodeBlocker::TooLargeToRequest));
        }
        if self.access.credentials().cipher().is_none()
            && let Some(secret) = writes.iter().find(|write| {
                !matches!(write, Write::Delete { .. }) && self.is_secret(write.path())
            })
        {
            return Err(blocked(secret.path(), ZnodeBlocker::SecretNeedsKey));
        }
        let no_undo = self.check_size_and_undo(name, &session, &writes, &record).await?.err();
        let effect = Effect::Znodes(describe(selected, &writes, &record, |verb| {
            cx.rights().paths(verb, name)
        }));
        // An undo is the only change that takes no reason.
        let reason = match record.undoes {
            Some(number) => format!("undo #{number}"),
            None => record.reason.to_owned(),
        };
        let payload = self.admission.encode_payload(&RequestedWrites {
            writes,
            counters: record
                .counters
                .into_iter()
                .map(|counter| (counter.parent, counter.next))
                .collect(),
            no_undo,
            requester: cx.account(),
            result_path: record.path,
            details: record.details,
            undoes: record.undoes,
            cleared_children: record.clears.map(|planned| planned.deleted),
        })?;
        self.admission
            .request_effect(cx, name, effect, decision.as_ref(), &reason, Some(payload))
            .await
    }

    /// Fails if a znode has changed since the writes were requested.
    pub(crate) async fn check_writes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        effect: &ZnodeEffect,
        requested: &RequestedWrites,
    ) -> Result<()> {
        let check = || async {
            requested.check_versions(&self.sessions.session(cx, name, &effect.path).await?).await
        };
        self.retry_if_lost(name, check)
            .await
            .map(drop)
            .map_err(|error| error.into_error(name, &effect.path))
    }

    pub(crate) async fn run_writes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        effect: &ZnodeEffect,
        mut requested: RequestedWrites,
        reason: &str,
    ) -> Result<()> {
        let session = self.require_session(cx, name, &effect.path).await?;
        let counters = requested
            .check_versions(&session)
            .await
            .map_err(|error| error.into_error(name, &effect.path))?;
        raise_counters(&mut requested.writes, &effect.path, &counters);
        let mut clears = None;
        if requested.cleared_children.is_some() {
            let filter = requested.clear_filter()?;
            let batch =
                clear::without_newest(&session, &effect.path, &filter, &requested.writes).await;
            let (writes, planned) = batch.map_err(|error| error.into_error(name, &effect.path))?;
            requested.writes = writes;
            clears = Some(planned);
        }
        let record = ChangeRecord {
            action: effect.action,
            reason,
            path: requested.result_path,
            details: requested.details,
            undoes: requested.undoes,
            counters: requested
                .counters
                .into_iter()
                .map(|(parent, next)| Counter { parent, next })
                .collect(),
            needs_undo: requested.no_undo.is_none(),
            clears,
        };
        self.write_audited(cx, name, session, requested.writes, record).await.map(drop)
    }
}

impl RequestedWrites {
    /// Returns the filter that selected the children to delete.
    fn clear_filter(&self) -> Result<ClearFilter> {
        let Some(filter) = self.details.get("filter") else { return Ok(ClearFilter::default()) };
        ClearFilter::deserialize(filter).map_err(|error| {
            Error::internal("could not read the filter of a request").with_source(error)
        })
    }

    /// Checks every znode before the first write, so that a change of several transactions doesn't
    /// stop halfway.
    ///
    /// Returns the sequence counters of the znodes to delete, which a move carries over.
    pub(super) async fn check_versions(
        &self,
        session: &Session,
    ) -> Result<HashMap<ZnodePath, u32>, ZnodeAccessError> {
        let mut counters = HashMap::new();
        session.sync().await?;
        // Clearing skips the children that clients have changed or consumed.
        if self.cleared_children.is_some() {
            return Ok(counters);
        }
        let mut deleted_children: HashMap<ZnodePath, i32> = HashMap::new();
        for parent in self
            .writes
            .iter()
            .filter(|write| matches!(write, Write::Delete { .. }))
            .filter_map(|write| write.path().parent())
        {
            *deleted_children.entry(parent).or_default() += 1;
        }
        let paths: Vec<ZnodePath> = self.writes.iter().map(|write| write.path().clone()).collect();
        for (write, result) in self.writes.iter().zip(session.stats(&paths).await?) {
            let path = write.path();
            let stat = match result {
                StatResult::Stat(stat) => stat,
                StatResult::NotFound if !matches!(write, Write::Create { .. }) => {
                    return Err(ZnodeAccessError::blocked(path, ZnodeBlocker::Deleted));
                }
                // An approver may lack the requester's credentials. ZooKeeper still checks the
                // version of each write.
                StatResult::NotFound | StatResult::Denied => continue,
            };
            if let Some(blocker) =
                find_conflict(write, &stat, deleted_children.get(path).copied().unwrap_or(0))
            {
                return Err(ZnodeAccessError::blocked(path, blocker));
            }
            if matches!(write, Write::Delete { .. }) {
                counters.insert(path.clone(), stat.next_sequence());
            }
        }
        Ok(counters)
    }
}

/// Returns why a write can't be applied to the existing znode, if it can't.
fn find_conflict(write: &Write, stat: &Stat, deleted_children: i32) -> Option<ZnodeBlocker> {
    let (expected, version) = match write {
        Write::Create { mode: ZnodeMode::Sequential, .. } => return None,
        Write::Create { .. } => return Some(ZnodeBlocker::Exists),
        _ if write.czxid().is_some_and(|czxid| czxid != stat.czxid) => {
            return Some(ZnodeBlocker::Recreated);
        }
        Write::Delete { .. } if stat.num_children > deleted_children => {
            return Some(ZnodeBlocker::NotEmpty {
                children: stat.num_children.unsigned_abs().into(),
            });
        }
        Write::Set { version, .. } | Write::Delete { version, .. } => (*version, stat.version),
        Write::Acl { version, .. } => (*version, stat.aversion),
    };
    if expected == version { None } else { Some(ZnodeBlocker::Changed { version }) }
}

/// Returns the verb that a write needs, and where. A quota belongs to the znode that it limits.
pub fn required_verb(write: &Write) -> (Verb, ZnodePath) {
    match quota::target_path(write.path()) {
        Some(owner) => (Verb::ZnodeWrite, owner),
        None if matches!(write, Write::Delete { .. }) => (Verb::ZnodeDelete, write.path().clone()),
        None => (Verb::ZnodeWrite, write.path().clone()),
    }
}

pub(super) const fn sets_data(write: &Write) -> bool {
    matches!(write, Write::Create { .. } | Write::Set { .. })
}

fn fits_request(writes: &[Write], counters: &[Counter]) -> bool {
    let bytes: usize = writes
        .iter()
        .map(Write::bytes)
        .chain(counters.iter().map(|counter| counter.parent.as_str().len()))
        .sum();
    writes.len().max(counters.len()) <= MAX_WRITES
        && writes.iter().filter(|write| sets_data(write)).count() <= MAX_DATA_WRITES
        && bytes <= MAX_BYTES
}

/// Summarises writes. `granted` returns the subtrees in which the requester has a verb; the writes
/// within each are merged into one path.
fn describe(
    selected: &ZnodePath,
    writes: &[Write],
    record: &ChangeRecord<'_>,
    granted: impl Fn(Verb) -> Vec<ZnodePath>,
) -> ZnodeEffect {
    let counters = record.counters.iter().map(|counter| (Verb::ZnodeWrite, counter.parent.clone()));
    let mut needed: Vec<_> = writes
        .iter()
        .filter(|write| !is_quota_parent(write))
        .map(required_verb)
        .chain(counters)
        .collect();
    let mut verbs = Vec::new();
    for verb in [Verb::ZnodeWrite, Verb::ZnodeDelete] {
        // The root catches the writes whose role has just ended, so that none goes unchecked at the
        // start.
        for subtree in granted(verb).into_iter().chain([ZnodePath::root()]) {
            let paths = needed
                .extract_if(.., |(needed, path)| *needed == verb && subtree.contains(path))
                .map(|(_, path)| path);
            if let Some(ancestor) = paths.reduce(|ancestor, path| common_ancestor(ancestor, &path))
            {
                verbs.push((verb, ancestor));
            }
        }
    }
    let created =
        writes.iter().filter(|write| matches!(write, Write::Create { .. })).count() as u64;
    let deleted =
        writes.iter().filter(|write| matches!(write, Write::Delete { .. })).count() as u64;
    ZnodeEffect {
        action: record.action,
        path: selected.clone(),
        verbs,
        created,
        changed: writes.len() as u64 - created - deleted,
        deleted,
        job: None,
    }
}

/// The parents of a quota record mirror ancestors that the requester needs no rights to.
fn is_quota_parent(write: &Write) -> bool {
    quota::target_path(write.path()).is_some() && !quota::is_record(write.path())
}

#[cfg(test)]
mod tests {
    use menagerie_model::audit::AuditAction;

    use super::*;

    fn path(text: &str) -> ZnodePath {
        ZnodePath::parse(text).unwrap()
    }

    fn set(text: &str, bytes: usize) -> Write {
        Write::Set {
            path: path(text),
            data: Some(vec![0; bytes]),
            version: 0,
            czxid: None,
            final_version: None,
        }
    }

    fn delete(text: &str) -> Write {
        Write::Delete { path: path(text), version: 0, czxid: None }
    }

    #[test]
    fn verbs_cover_every_write_within_granted_subtrees() {
        let record = ChangeRecord {
            action: AuditAction::ImportZnodes,
            reason: "",
            path: path("/a"),
            details: Value::Null,
            undoes: None,
            counters: Vec::new(),
            needs_undo: false,
            clears: None,
        };
        for (writes, expected) in [
            (
                vec![set("/a/x/1", 0), set("/a/x/2", 0), set("/b/y", 0)],
                "znode_write /a/x, znode_write /b/y",
            ),
            (
                vec![set("/b/y", 0), delete("/a/x/1"), delete("/a/x")],
                "znode_write /b/y, znode_delete /a/x",
            ),
            (
                vec![set("/zookeeper/quota/a", 0), delete("/zookeeper/quota/a/x/zookeeper_limits")],
                "znode_write /a/x",
            ),
            (vec![delete("/c")], "znode_delete /c"),
        ] {
            let effect = describe(&record.path, &writes, &record, |_| vec![path("/a"), path("/b")]);
            let verbs: Vec<String> = effect
                .verbs
                .iter()
                .map(|(verb, path)| format!("{} {path}", verb.into_str()))
                .collect();
            assert_eq!(verbs.join(", "), expected);
        }
    }

    #[test]
    fn request_is_limited_by_count_and_size() {
        for (write, max) in
            [(delete("/a"), MAX_WRITES), (set("/a", 1), MAX_DATA_WRITES), (set("/a", 1_000_000), 2)]
        {
            assert!(fits_request(&vec![write.clone(); max], &[]));
            assert!(!fits_request(&vec![write; max + 1], &[]));
        }
    }

    #[test]
    fn stored_payload_keeps_its_format() {
        let stored = concat!(
            r#"{"writes":[{"set":{"path":"/a","data":"eA==","version":3}}],"counters":[["/a",7]],"no_undo":"secret","#,
            r#""requester":"0199c0de-0000-7000-8000-000000000001","#,
            r#""result_path":"/a","details":{"znode":"/a"},"undoes":12,"cleared_children":null}"#
        );
        assert_eq!(
            serde_json::to_string(&serde_json::from_str::<RequestedWrites>(stored).unwrap())
                .unwrap(),
            stored
        );
    }
}
