//! Tells who wrote what in a period, from the shipped logs and those of the members.
//!
//! Reading a night's logs takes longer than a request may, so it goes on in the background, and
//! requests get the figures so far.
//!
//! # Invariants
//!
//! - An analysis counts only the paths that its viewers' roles cover, and is shared only by those
//!   with the same.
//! - The logs don't obey ACLs, so only an administrator sees the names below a znode that can't be
//!   listed now, which is audited.
//! - Each part of the period is either counted or listed as a gap.

mod analysis;
mod sources;

use std::{cmp::Reverse, collections::BTreeMap, ops::Range, time::Duration};

use menagerie_backup::WriteSummary;
use menagerie_core::{context::RequestContext, error::Result, typed_time::TypedTime};
use menagerie_datadir::SessionId;
use menagerie_model::{
    EnsembleName, Timestamp, Uid, Verb,
    ensemble::{
        client::{KnownClient, format_session_id},
        writes::{LogGap, WriteCount},
    },
    timestamp::HOUR,
    znodes::ZnodePath,
};
use menagerie_view::{
    age::parse_age,
    ensemble::writes::{WriteSource, Writer, WritesPage, WritesQuery},
};
use serde_json::json;

use self::analysis::{Progress, Subject};
use crate::{backups::BackupService, boxed, input::time::bad_parameter, znodes::parse_path};

pub(super) use self::analysis::Analyses;

const MAX_ROWS: usize = 50;
/// The sessions whose clients are looked up.
const MAX_SESSIONS: usize = 20_000;
/// How long a request waits for the logs before it returns the figures so far.
const WAIT: Duration = Duration::from_secs(3);

/// An analysis at one moment, for one path.
struct Figures {
    /// `None` if the path's writes were counted with others.
    summary: Option<WriteSummary>,
    read_until: Option<Timestamp>,
    gaps: Vec<LogGap>,
}

impl BackupService {
    /// Returns the writes at and below a path. While `read_until` is set, ask again with the same
    /// period.
    #[boxed]
    pub async fn get_writes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: &WritesQuery,
    ) -> Result<WritesPage> {
        cx.authorize(Verb::ZnodeRead, name)?;
        let path = parse_path(&query.path)?;
        let readable = cx.rights().paths(Verb::ZnodeRead, name);
        let literal = path
            .ancestry()
            .into_iter()
            .rfind(|ancestor| !ancestor.as_str().contains('*'))
            .unwrap_or_else(ZnodePath::root);
        // The way from the root to the user's subtrees shows only their writes.
        if !readable.iter().any(|root| literal.contains(root) || root.contains(&path)) {
            cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        }
        let now = self.clock.now();
        let period = parse_period(query, now)?;
        let uid = self.lookup.status_of(name)?.uid.clone();
        let mut subject = Subject {
            name: name.clone(),
            uid: uid.clone(),
            period: period.clone(),
            scope: readable,
        };
        let read = |progress: &Progress| Figures {
            summary: progress.tree.summarize(path.as_str(), MAX_ROWS, MAX_SESSIONS),
            read_until: progress.read_until(),
            gaps: progress.gaps.clone(),
        };
        let mut figures = self.analyse(subject.clone())?.within(WAIT, read).await;
        if figures.summary.is_none() {
            subject.scope = narrow(&subject.scope, &literal);
            figures = self.analyse(subject)?.within(WAIT, read).await;
        }
        let Figures { summary, read_until, gaps } = figures;
        let WriteSummary { kinds, mut children, sessions, is_cut } =
            summary.unwrap_or(WriteSummary { is_cut: true, ..WriteSummary::default() });
        let hides_children = !children.is_empty()
            && !self.may_name_children(cx, name, &path, read_until.is_none()).await?;
        if hides_children {
            children.clear();
        }
        let writers = self.group_by_client(&uid, sessions).await?;
        Ok(WritesPage {
            ensemble: name.clone(),
            path,
            from: period.start,
            to: period.end,
            read_until,
            gaps,
            is_cut,
            kinds,
            children,
            hides_children,
            writers,
            now,
        })
    }

    /// An administrator's look past an ACL waits for the complete figures, so that it is audited
    /// once.
    async fn may_name_children(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
        is_complete: bool,
    ) -> Result<bool> {
        let rights = cx.rights();
        // Above the caller's subtrees, the only names are those on the way to them.
        if !rights.may_at(Verb::ZnodeRead, name, path)
            || Box::pin(self.try_live_czxid(cx, name, path)).await.is_some()
        {
            return Ok(true);
        }
        if !is_complete || !rights.may(Verb::Admin, name) {
            return Ok(false);
        }
        self.audit_backup_read(cx, name, json!({ "path": path, "writes": true })).await?;
        Ok(true)
    }

    /// `sessions` has those that have written most first.
    async fn group_by_client(
        &self,
        uid: &Uid,
        sessions: Vec<(SessionId, WriteCount)>,
    ) -> Result<Vec<Writer>> {
        let ids: Vec<i64> = sessions.iter().map(|(session, _)| session.0.cast_signed()).collect();
        let mut known = self.store.client_sessions(uid, &ids).await?;
        let mut writers: BTreeMap<WriteSource, Writer> = BTreeMap::new();
        for (id, (_, count)) in ids.into_iter().zip(sessions) {
            let main_client = known.remove(&id);
            let source = source_of(id, main_client.as_ref());
            let writer = writers.entry(source.clone()).or_insert_with(|| Writer {
                source,
                count: WriteCount::default(),
                sessions: 0,
                main_session: format_session_id(id),
                main_client,
            });
            writer.count += count;
            writer.sessions += 1;
        }
        let mut writers: Vec<Writer> = writers.into_values().collect();
        writers.sort_by_key(|writer| Reverse(writer.count));
        writers.truncate(MAX_ROWS);
        Ok(writers)
    }
}

fn source_of(session: i64, client: Option<&KnownClient>) -> WriteSource {
    let client = match client {
        Some(client) => client,
        None if session == 0 => return WriteSource::ZooKeeper,
        None => return WriteSource::Unseen,
    };
    if !client.is_own
        && let Some(pod) = &client.pod
        && let Some(workload) = &pod.workload
    {
        return WriteSource::Client(format!("{}/{workload}", pod.namespace));
    }
    WriteSource::Client(client.name())
}

/// Returns the parts of `scope` at and below `path`.
fn narrow(scope: &[ZnodePath], path: &ZnodePath) -> Vec<ZnodePath> {
    if scope.iter().any(|root| root.contains(path)) {
        return vec![path.clone()];
    }
    scope.iter().filter(|root| path.contains(root)).cloned().collect()
}

/// Returns whole seconds, of which the last has passed.
fn parse_period(query: &WritesQuery, now: Timestamp) -> Result<Range<Timestamp>> {
    let now = now.floor_to_second();
    let to = parse_bound("to", &query.to, now)?.unwrap_or(now).min(now);
    let from = parse_bound("from", &query.from, now)?.unwrap_or(to.plus_ms(-HOUR));
    if from >= to {
        return Err(bad_parameter("from", "Expected a time in the past, and before the end."));
    }
    Ok(from..to)
}

/// Parses an age or a time. Returns `None` for a blank text.
fn parse_bound(field: &str, text: &str, now: Timestamp) -> Result<Option<Timestamp>> {
    if text.trim().is_empty() {
        return Ok(None);
    }
    if let Some(seconds) = parse_age(text) {
        let at = now.plus_ms(-1_000 * i64::from(seconds));
        return Ok(Some(at.max(Timestamp::from_ms(0))));
    }
    let time = TypedTime::parse(text).ok_or_else(|| {
        bad_parameter(field, "Expected a time like 2026-12-25T03:10:00Z, or an age like 12h.")
    })?;
    Ok(Some(Timestamp::from(time.at).floor_to_second()))
}

#[cfg(test)]
mod tests {
    use menagerie_model::error::AppError;

    use super::*;

    #[test]
    fn period_takes_times_and_ages_and_ends_by_now() {
        let hour = |n: i64| Timestamp::from_ms(n * HOUR);
        for (from, to, expected) in [
            ("", "", Ok(hour(47)..hour(48))),
            (" 12h ", "2 hours", Ok(hour(36)..hour(46))),
            ("1970-01-02", "2030-01-01T00:00:00Z", Ok(hour(24)..hour(48))),
            ("99w", "", Ok(hour(0)..hour(48))),
            ("last night", "", Err("from")),
            ("", "12", Err("to")),
            ("1h", "2h", Err("from")),
        ] {
            let query = WritesQuery { path: String::new(), from: from.into(), to: to.into() };
            match (parse_period(&query, hour(48).plus_ms(300)), expected) {
                (Ok(period), Ok(expected)) => assert_eq!(period, expected),
                (Err(error), Err(field)) => assert!(
                    matches!(error.kind, AppError::BadParameter { name, .. } if name == field)
                ),
                (period, _) => panic!("{from} to {to}: {period:?}"),
            }
        }
    }
}
