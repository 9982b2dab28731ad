//! That nobody holds less after a pod was replaced than before. What is held is noted in the record before the first pod goes, so that the next
//! engine has it, too; from then on every look compares. A leader never goes back: a lower zxid means that writes are gone.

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

/// While a lone member has served for no longer than this no session can have ended for want of its client: it holds what its disk held.
const JUST_BACK_MS: i64 = 3_000;
/// Among so many of the newest operations a stop is looked for: only failed starts come after it.
const RECENT: u32 = 50;

/// Looks once more before anything is done, and notes what the ensemble holds.
pub(super) async fn check_again(run: &mut Run<'_>) -> Result<(), Halt> {
    guard::check_again(run).await?;
    note(run, None).await
}

/// Notes what the leader holds, and the member that is about to go, unless an engine before this one has.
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

/// Notes what the ensemble held when it was stopped, so that less after its start is a loss, too. Without a record of it nothing is compared.
///
/// A failed query is tried again. An unreadable record counts as none, because the ensemble could otherwise never be started.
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

/// The member that came back has at least what was noted.
pub(super) fn kept(look: &Look, member: &Member, before: Held) -> Check {
    let now = serving(member);
    let evidence = now.map_or_else(|| "–".to_owned(), |now| format!("{}, before {}", now.zxid, before.zxid));
    check(Condition::DataKept, now.is_some_and(|now| now.zxid >= before.zxid), evidence, look.at)
}

/// Followers show the zxid of the last write, and a leader without one that of its election: only of a lone member both count.
fn held(look: &Look, myid: Option<MyId>) -> Option<Held> {
    let leader = look.leader().and_then(serving);
    let own = myid.and_then(|myid| look.member(myid)).and_then(serving);
    let is_alone = look.voters().0 == 1;
    let written = |srvr: &&Srvr| is_alone || srvr.zxid.counter() > 0;
    // The leader's own word goes first: another member's answer may be younger, and the leader would seem to have gone back.
    let zxid = [leader, own].into_iter().flatten().find(written).map(|srvr| srvr.zxid);
    let znodes = leader.or(own)?.znodes;
    Some(Held { zxid: zxid.unwrap_or(Zxid(0)), znodes })
}

impl Run<'_> {
    /// Ends the operation where the ensemble holds less than it did when the operation began, or when one of its members went.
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
