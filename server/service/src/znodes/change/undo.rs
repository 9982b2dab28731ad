//! Undoes a change, provided that its znodes have not changed since.

use std::collections::HashMap;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    audit::AuditAction,
    error::AppError,
    znodes::{ZnodePath, change::ZnodeBlocker},
};
use menagerie_view::requests::page::Submitted;
use menagerie_zookeeper::{
    session::Session,
    znodes::{StatResult, Write},
};
use serde_json::json;

use super::{AppliedChange, ChangeRecord, ZnodeAccessError, blocked, submit::required_verb};
use crate::znodes::ZnodeService;

/// How far the leader's clock may be ahead of Menagerie's.
const CLOCK_SKEW_MS: i64 = 1_000;

impl ZnodeService {
    /// Restores the state before a completed change, or before the completed part of one.
    pub async fn undo_znode_change(&self, cx: &RequestContext, name: &EnsembleName, number: i64) -> Result<Submitted<AppliedChange>> {
        cx.authorize(Verb::ZnodeRead, name)?;
        let undo = self
            .store
            .find_undo(name, &self.ensembles().incarnation(&cx.rights(), name), number)
            .await?
            .ok_or_else(|| blocked(&ZnodePath::root(), ZnodeBlocker::NoUndoData))?;
        cx.authorize_at(Verb::ZnodeRead, name, &undo.path)?;
        if undo.is_undone {
            return Err(blocked(&undo.path, ZnodeBlocker::Superseded));
        }
        let completed_at = undo.completed_at.ok_or_else(|| blocked(&undo.path, ZnodeBlocker::NotCompleted))?;
        // The parser's message could quote the data of a znode.
        let parse = |writes| serde_json::from_str::<Vec<Write>>(writes).map_err(|_| "the writes that undo it are not understood");
        let stored = undo.writes.as_deref().and_then(|writes| self.store.unreadable.check("znode_change", number, parse(writes)).ok());
        let mut writes = stored.ok_or_else(|| blocked(&undo.path, ZnodeBlocker::NoUndoData))?;
        for write in &writes {
            let (verb, path) = required_verb(write);
            cx.authorize_at(verb, name, &path)?;
        }
        self.status_of(name)?;
        let session = self.require_session(cx, name, &undo.path).await?;
        let counters = check_unchanged(&session, &mut writes, completed_at).await.map_err(|error| error.into_error(name, &undo.path))?;
        raise_counters(&mut writes, &undo.path, &counters);
        let details = json!({ "znode": undo.path, "undoes": number });
        let record = ChangeRecord {
            action: AuditAction::UndoZnodeChange,
            reason: "",
            path: undo.path.clone(),
            details,
            undoes: Some(number),
            counters: Vec::new(),
            needs_undo: false,
            clears: None,
        };
        self.submit_writes(cx, name, &undo.path, session, writes, record).await.map_err(as_superseded)
    }
}

/// Checks every znode before the first write, so that an undo of several transactions doesn't stop halfway. Returns their counters.
///
/// Undos stored by release 8ac5f9c have no `czxid`. They take that of the current znode, if it was created before the change ended.
async fn check_unchanged(
    session: &Session,
    writes: &mut [Write],
    completed_at: Timestamp,
) -> Result<HashMap<ZnodePath, u32>, ZnodeAccessError> {
    let is_single = writes.len() == 1;
    let paths: Vec<ZnodePath> = writes.iter().map(|write| write.path().clone()).collect();
    let mut deleted_children: HashMap<ZnodePath, i32> = HashMap::new();
    for parent in writes.iter().filter(|write| matches!(write, Write::Delete { .. })).filter_map(|write| write.path().parent()) {
        *deleted_children.entry(parent).or_default() += 1;
    }
    let mut counters = HashMap::new();
    session.sync().await?;
    for ((write, result), path) in writes.iter_mut().zip(session.stats(&paths).await?).zip(&paths) {
        let is_acl = matches!(write, Write::Acl { .. });
        let is_unchanged = match (write, result) {
            (Write::Delete { .. }, StatResult::Stat(stat)) if stat.num_children > deleted_children.get(path).copied().unwrap_or(0) => false,
            (_, StatResult::Denied) => return Err(ZnodeAccessError::Denied(path.clone())),
            (Write::Create { .. }, result) => result == StatResult::NotFound,
            (_, StatResult::NotFound) => false,
            (
                Write::Set { version, czxid, .. } | Write::Acl { version, czxid, .. } | Write::Delete { version, czxid, .. },
                StatResult::Stat(stat),
            ) => {
                let is_same = czxid.map_or(stat.ctime <= completed_at.plus_ms(CLOCK_SKEW_MS), |czxid| czxid == stat.czxid);
                *czxid = Some(stat.czxid);
                counters.insert(path.clone(), stat.next_sequence());
                // A single write is atomic, and ZooKeeper checks its version.
                is_same && (is_single || *version == if is_acl { stat.aversion } else { stat.version })
            }
        };
        if !is_unchanged {
            return Err(ZnodeAccessError::blocked(path, ZnodeBlocker::Superseded));
        }
    }
    Ok(counters)
}

/// Raises the sequence counters in stored writes that move the subtree at `source`, so that numbers issued since are not reused.
pub(super) fn raise_counters(writes: &mut [Write], source: &ZnodePath, counters: &HashMap<ZnodePath, u32>) {
    let Some(Write::Create { path: origin, .. }) = writes.first() else { return };
    let origin = origin.clone();
    for write in writes {
        if let Write::Create { path, sequence, .. } = write {
            *sequence = (*sequence).max(path.rebase(&origin, source).and_then(|moved| counters.get(&moved).copied()));
        }
    }
}

fn as_superseded(error: Error) -> Error {
    match error.kind {
        AppError::NoZnode { path }
        | AppError::ZnodeBlocked { path, blocker: ZnodeBlocker::Changed { .. } | ZnodeBlocker::Recreated | ZnodeBlocker::Exists } => {
            blocked(&path, ZnodeBlocker::Superseded)
        }
        _ => error,
    }
}
