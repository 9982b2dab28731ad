//! Detects data loss across a pod replacement.
//!
//! A watermark is stored before the first pod is removed, so that the next engine has it too. Every later snapshot is compared with it. A
//! leader's zxid never decreases, so a lower one means that writes were lost.

use menagerie_model::{
    Member, MyId, Zxid,
    action::ActionKind,
    ensemble::member::Srvr,
    operation::{Check, Condition, Held, OperationState, Trouble},
};
use tracing::warn;

use super::{
    conditions::{check, is_less},
    guard,
    halt::Halt,
    look::{Look, serving},
    run::{RETRY, Run},
};

/// For this long after a single voter starts serving, no session can have expired, so it has exactly the znodes that were on its disk.
const JUST_BACK_MS: i64 = 3_000;
/// How many recent operations are searched for the last stop. Only failed starts can follow it.
const RECENT: u32 = 50;

/// Rechecks the guards before the operation changes anything, and records the watermark.
pub(super) async fn check_again(run: &mut Run<'_>) -> Result<(), Halt> {
    guard::check_again(run).await?;
    note(run, None).await
}

/// Records the watermark from the leader and the member about to be removed, unless a previous engine already has.
pub(super) async fn note(run: &mut Run<'_>, myid: Option<MyId>) -> Result<(), Halt> {
    if run.progress.steps[run.at].held.is_some() {
        return Ok(());
    }
    if let Some(look) = run.look().await? {
        run.progress.steps[run.at].held = held(&look, myid);
        run.save().await?;
    }
    Ok(())
}

/// Loads the watermark from when the ensemble was stopped, to detect data loss after its start. Without one, nothing is compared.
///
/// A failed query is retried. An unreadable record counts as none, because the ensemble could otherwise never be started.
pub(super) async fn recall(run: &mut Run<'_>) -> Result<(), Halt> {
    if run.progress.steps[run.at].held.is_some() {
        return Ok(());
    }
    run.progress.steps[run.at].held = loop {
        match held_at_stop(run).await {
            Ok(held) => break held,
            Err(error @ menagerie_store::Error::Unreadable { .. }) => {
                warn!(operation.id = %run.id, %error, "starting `{}` without comparing its data with that before the stop", run.name);
                break None;
            }
            Err(error) => warn!(operation.id = %run.id, %error, "could not read the last stop of `{}`", run.name),
        }
        run.sleep(RETRY).await?;
    };
    run.save().await.map(drop)
}

async fn held_at_stop(run: &Run<'_>) -> menagerie_store::Result<Option<Held>> {
    let store = &run.services.store;
    let newest = store.operations_of(&run.name, RECENT).await?;
    let Some(stop) = newest.into_iter().find(|row| row.action == ActionKind::Stop && row.state == OperationState::Succeeded) else {
        return Ok(None);
    };
    let stop = store.find_operation(&stop.id).await?.filter(|stop| stop.plan.uid == run.plan.uid);
    Ok(stop.and_then(|stop| stop.steps.iter().filter_map(|record| record.held).max_by_key(|held| held.zxid)))
}

/// Checks that the restarted member has reached the watermark.
pub(super) fn kept(look: &Look, member: &Member, before: Held) -> Check {
    let now = serving(member);
    let evidence = now.map_or_else(|| "–".to_owned(), |now| format!("{}, before {}", now.zxid, before.zxid));
    check(Condition::DataKept, now.is_some_and(|now| now.zxid >= before.zxid), evidence, look.at)
}

/// Returns the zxid of the last write, and the znode count.
///
/// Followers report the last write, but a leader with no write in its epoch reports the zxid of its election. That zxid counts only for a
/// single voter.
fn held(look: &Look, myid: Option<MyId>) -> Option<Held> {
    let leader = look.leader().and_then(serving);
    let own = myid.and_then(|myid| look.member(myid)).and_then(serving);
    let is_alone = look.voters().0 == 1;
    let written = |srvr: &&Srvr| is_alone || srvr.zxid.counter() > 0;
    // Prefer the leader's zxid. Another member's response may be newer, and the leader would then appear to have lost writes.
    let zxid = [leader, own].into_iter().flatten().find(written).map(|srvr| srvr.zxid);
    let znodes = leader.or(own)?.znodes;
    Some(Held { zxid: zxid.unwrap_or(Zxid(0)), znodes })
}

impl Run<'_> {
    /// Fails the operation if the ensemble has less data than when the operation began, or when one of its members was removed.
    pub(super) fn notice_loss(&self, look: &Look) -> Result<(), Halt> {
        let noted = self.progress.steps.iter().filter_map(|record| record.held).max_by_key(|held| held.zxid);
        noted.and_then(|before| loss(look, before)).map_or(Ok(()), |trouble| Err(Halt::Failed(trouble)))
    }
}

fn loss(look: &Look, before: Held) -> Option<Trouble> {
    let leader = look.leader()?;
    let now = serving(leader)?;
    let is_back = leader.since.is_some_and(|since| since.plus_ms(JUST_BACK_MS) >= look.at);
    let is_emptier = look.voters().0 == 1 && is_back && is_less(now.znodes, before.znodes);
    let after = Held { zxid: now.zxid, znodes: now.znodes };
    (now.zxid < before.zxid || is_emptier).then(|| Trouble::DataLost { pod: leader.pod.clone(), before, after })
}

#[cfg(test)]
mod tests;
