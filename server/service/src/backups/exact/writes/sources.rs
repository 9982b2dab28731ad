//! Reads a period from the shipped logs as far as they cover it, which spares the members, and the
//! rest from a member.

use std::{collections::HashMap, ops::Range, sync::Arc};

use menagerie_backup::{LogSpan, read_transactions};
use menagerie_core::error::{LogError, Result};
use menagerie_datadir::{Change, Transaction};
use menagerie_model::{
    EnsembleName, Timestamp, Uid, ensemble::writes::GapCause, timestamp::MINUTE,
};
use menagerie_store::LogChain;
use tracing::debug;

use super::{
    super::{
        blocking,
        member::MemberFiles,
        point::{read_error, start_of},
        segment_key,
    },
    analysis::Analysis,
};
use crate::backups::BackupService;

/// A chain ends by Menagerie's clock, and transactions have the leader's. So a member is read from
/// this much earlier.
const CLOCK_SLACK_MS: i64 = 10_000;
/// Shipped logs tell nothing about the present if they end earlier than this.
const MAX_RECENT_AGE_MS: i64 = 3 * MINUTE;
/// Protects against clients that open a session for each write.
const MAX_RECENT_SESSIONS: usize = 100_000;

/// The period in which a chain has every transaction.
struct Shipped {
    chain: LogChain,
    period: Range<Timestamp>,
}

impl BackupService {
    pub(super) async fn read_period(&self, analysis: &Arc<Analysis>) {
        let subject = &analysis.subject;
        let shipped = self
            .shipped_periods(&subject.name, &subject.uid)
            .await
            .ok_or_warn("could not list the shipped logs");
        let mut from = subject.period.start;
        for Shipped { chain, period } in shipped.unwrap_or_default() {
            let part = period.start.max(from)..period.end.min(subject.period.end);
            if part.is_empty() {
                continue;
            }
            self.read_members(analysis, from..part.start).await;
            let counter = analysis.clone();
            let read = self
                .read_shipped(&chain, part.clone(), (), move |(), transaction| {
                    counter.add(transaction)
                })
                .await;
            // Otherwise a member may have the rest.
            from = if read.ok_or_warn("could not read shipped logs").is_some() {
                part.end
            } else {
                analysis.progress.lock().reached.max(part.start)
            };
        }
        self.read_members(analysis, from..subject.period.end).await;
    }

    /// Returns each session's writes per second in the last minute that is shipped, unless that is
    /// long ago.
    pub(crate) async fn recent_write_rates(
        &self,
        name: &EnsembleName,
    ) -> Result<Option<HashMap<i64, f64>>> {
        let uid = self.lookup.status_of(name)?.uid.clone();
        if !self.ships_logs(name) {
            return Ok(None);
        }
        let Some(Shipped { chain, period }) = self.shipped_periods(name, &uid).await?.pop() else {
            return Ok(None);
        };
        if period.end.plus_ms(MAX_RECENT_AGE_MS) <= self.clock.now() {
            return Ok(None);
        }
        let minute = period.start.max(period.end.plus_ms(-MINUTE))..period.end;
        let per_write = 1_000.0 / (minute.end.ms() - minute.start.ms()) as f64;
        let counted = minute.clone();
        let count = move |rates: &mut HashMap<i64, f64>, transaction: &Transaction| {
            if counted.contains(&Timestamp::from_ms(transaction.time_ms))
                && rates.len() < MAX_RECENT_SESSIONS
            {
                let writes = transaction.changes.iter().filter(|change| is_write(change)).count();
                let session = transaction.session.0.cast_signed();
                *rates.entry(session).or_default() += per_write * writes as f64;
            }
        };
        let rates = self.read_shipped(&chain, minute, HashMap::new(), count).await?;
        Ok((rates.len() < MAX_RECENT_SESSIONS).then_some(rates))
    }

    /// Oldest first.
    async fn shipped_periods(&self, name: &EnsembleName, uid: &Uid) -> Result<Vec<Shipped>> {
        let backups = self.store.exact_backups(name).await?;
        let mut shipped = Vec::new();
        for chain in self.store.log_chains(name).await? {
            let Some(start) = start_of(&chain, &backups) else { continue };
            let period = start..chain.covered_until;
            if chain.ensemble_uid == *uid && !period.is_empty() {
                shipped.push(Shipped { chain, period });
            }
        }
        shipped.sort_by_key(|shipped| shipped.period.start);
        Ok(shipped)
    }

    /// Folds the segments that overlap a period into `state`.
    async fn read_shipped<S: Send + 'static>(
        &self,
        chain: &LogChain,
        period: Range<Timestamp>,
        mut state: S,
        visit: impl Fn(&mut S, &Transaction) + Send + 'static,
    ) -> Result<S> {
        let segments = self.store.log_segments_during(chain.id, period).await?;
        let files = segments
            .iter()
            .map(|segment| segment_key(&chain.ensemble, segment.shipped_at, segment.is_encrypted))
            .collect();
        let (archive, keys) = self.exact_store().await?;
        let read = blocking::run(move |runtime| {
            for open in runtime.open_series(&archive, files) {
                read_transactions(&open, &keys, |_, transaction| visit(&mut state, &transaction))?;
            }
            Ok(state)
        });
        read.await.map_err(read_error)
    }

    /// Reads from the member whose logs reach back furthest, and from the next if that fails.
    /// Followers go first.
    async fn read_members(&self, analysis: &Arc<Analysis>, mut period: Range<Timestamp>) {
        let name = &analysis.subject.name;
        if period.is_empty() {
            return;
        }
        if self.lacks_exec(name) {
            return analysis.add_gap(period, GapCause::NoPermission);
        }
        let mut members = match self.serving_files(name) {
            Ok(members) => members,
            Err(reason) => {
                debug!(ensemble = %name, reason, "could not find a member's logs");
                return analysis.add_gap(period, GapCause::NoMember);
            }
        };
        let mut cause = GapCause::NoLog;
        while let Some((member, span)) =
            take_longest(&mut members, period.start.plus_ms(-CLOCK_SLACK_MS), &mut cause).await
        {
            let begins_at = span.from.clamp(period.start, period.end);
            analysis.add_gap(period.start..begins_at, cause);
            let (counter, to) = (analysis.clone(), period.end);
            let read = blocking::run(move |runtime| {
                span.read(&mut member.into_volume(runtime), to, |transaction| {
                    counter.add(transaction)
                })
            });
            if let Some(skipped) = read.await.ok_or_warn("could not read a member's logs") {
                for gap in skipped {
                    analysis.add_gap(gap.start.max(begins_at)..gap.end, GapCause::NoLog);
                }
                return;
            }
            period.start = analysis.progress.lock().reached.clamp(begins_at, period.end);
            cause = GapCause::Unreadable;
        }
        analysis.add_gap(period, cause);
    }
}

/// Removes the first member whose logs reach back to `from`, or else the one that comes closest.
/// Sets `cause` if one can't be asked.
async fn take_longest(
    members: &mut Vec<MemberFiles>,
    from: Timestamp,
    cause: &mut GapCause,
) -> Option<(MemberFiles, LogSpan)> {
    let mut longest: Option<(usize, LogSpan)> = None;
    for (index, member) in members.clone().into_iter().enumerate() {
        let found =
            blocking::run(move |runtime| LogSpan::find(&mut member.into_volume(runtime), from))
                .await;
        match found.ok_or_warn("could not list a member's logs") {
            Some(Some(span)) if span.from <= from => return Some((members.remove(index), span)),
            Some(Some(span))
                if longest.as_ref().is_none_or(|(_, other)| span.from < other.from) =>
            {
                longest = Some((index, span))
            }
            Some(_) => {}
            None => *cause = GapCause::Unreadable,
        }
    }
    longest.map(|(index, span)| (members.remove(index), span))
}

fn is_write(change: &Change) -> bool {
    !matches!(
        change,
        Change::Check { .. } | Change::CreateSession { .. } | Change::CloseSession { .. }
    )
}
