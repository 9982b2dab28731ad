//! Adds and removes voters with `reconfig`, always conditional on the configuration that was just read.
//!
//! All votes of a step change in one commit, because between two commits the ensemble could be left with an even number of voters. A server
//! is promoted only once it is synced; ZooKeeper itself would accept one that isn't running. After a lost response the configuration is
//! read again. Only a refusal by ZooKeeper ends the step.

mod signed;

use menagerie_model::{
    MyId,
    operation::{Check, Condition, StepRecord, Trouble},
};
use menagerie_zookeeper::{
    config::EnsembleConfig,
    reconfig::{ReconfigError, SuperUser},
};

use self::signed::{Key, Signed, key, read};
use super::{
    conditions::{self, check},
    halt::Halt,
    look::Look,
    run::Run,
    scale,
};

/// Promotes joining members to voters once they are synced.
pub(super) async fn give(run: &mut Run<'_>) -> Result<(), Halt> {
    let wish = Wish { myids: together(&run.progress.steps, run.at), to_vote: true };
    let key = key(run).await?;
    if !is_so(run, &key, &wish).await? {
        run.until(0, |look| scale::all_joined(look, &wish.myids)).await?;
    }
    change(run, &key, &wish).await
}

/// Removes the members' votes. They run as non-voters until their pods are stopped. A leader among them hands over first.
pub(super) async fn take(run: &mut Run<'_>) -> Result<(), Halt> {
    let wish = Wish { myids: together(&run.progress.steps, run.at), to_vote: false };
    let key = key(run).await?;
    change(run, &key, &wish).await
}

/// Removes any votes that these members still have, because their operator left them behind or they were restored after the plan's own
/// step.
pub(super) async fn take_left(run: &mut Run<'_>, myids: Vec<MyId>) -> Result<(), Halt> {
    let key = key(run).await?;
    change(run, &key, &Wish { myids, to_vote: false }).await
}

/// Returns the voters in the ensemble's committed configuration, which is world-readable.
pub(super) async fn committed(run: &mut Run<'_>) -> Result<Vec<MyId>, Halt> {
    loop {
        match read(run, &Key::Nothing).await {
            Ok(signed) => return Ok(signed.config.voters()),
            Err(error) => look_later(run, error).await?,
        }
    }
}

/// The members to promote or demote.
struct Wish {
    myids: Vec<MyId>,
    to_vote: bool,
}

impl Wish {
    fn is_met_by(&self, config: &EnsembleConfig) -> bool {
        let voters = config.voters();
        self.myids.iter().all(|myid| voters.contains(myid) == self.to_vote)
    }

    /// Applies the outstanding part of the change in one `reconfig`.
    async fn write(&self, user: &SuperUser, config: &EnsembleConfig, ensemble: &str) -> Result<EnsembleConfig, ReconfigError> {
        let voters = config.voters();
        let left: Vec<MyId> = self.myids.iter().copied().filter(|myid| voters.contains(myid) != self.to_vote).collect();
        if !self.to_vote {
            return user.remove_voters(&left, config.version).await;
        }
        let lines: Option<Vec<String>> = left.iter().map(|myid| line(config, ensemble, *myid)).collect();
        user.add_voters(&lines.ok_or(ReconfigError::NoConfig)?, config.version).await
    }
}

/// Returns the members of a step and of the directly following steps of the same kind. Plans from an earlier release have one step per
/// vote.
fn together(steps: &[StepRecord], at: usize) -> Vec<MyId> {
    let gives = steps.get(at).and_then(|record| record.step.votes()).map(|(gives, _)| gives);
    let same = steps.iter().skip(at).map_while(|record| record.step.votes().filter(|(kind, _)| Some(*kind) == gives));
    same.flat_map(|(_, myids)| myids).collect()
}

/// Returns whether the committed configuration already includes the change.
async fn is_so(run: &mut Run<'_>, key: &Key, wish: &Wish) -> Result<bool, Halt> {
    loop {
        match read(run, key).await {
            Ok(signed) => return Ok(wish.is_met_by(&signed.config)),
            Err(error) => look_later(run, error).await?,
        }
    }
}

/// Applies the change if necessary, and waits until the members agree with it.
///
/// Each round first reads the configuration, because the change may have been committed despite a lost response or a refusal.
async fn change(run: &mut Run<'_>, key: &Key, wish: &Wish) -> Result<(), Halt> {
    let (mut guarded, mut refused) = (false, None);
    let voters = loop {
        let Signed { user, config, through } = match read(run, key).await {
            Ok(signed) => signed,
            Err(error) => {
                look_later(run, error).await?;
                continue;
            }
        };
        if wish.is_met_by(&config) {
            run.keep(vec![view(&config, run)]).await?;
            break config.voters().len() as u16;
        }
        match refused.take() {
            Some(error) => look_later(run, error).await?,
            // Don't hold the session during a possibly long wait. The next round reconnects and reads the configuration again.
            None if !guarded => {
                drop((user, through));
                scale::pass(run).await?;
                if wish.to_vote {
                    // Waiting for the guards may have taken a long time.
                    run.until(0, |look| scale::all_joined(look, &wish.myids)).await?;
                }
                guarded = true;
            }
            None => refused = wish.write(&user, &config, &run.name.name).await.err(),
        }
    };
    settle(run, wish, voters).await
}

/// Waits until the members report the new voters, all synced under one leader.
async fn settle(run: &mut Run<'_>, wish: &Wish, voters: u16) -> Result<(), Halt> {
    run.until(0, |look: &Look| {
        let votes = |myid: &MyId| look.member(*myid).is_some_and(menagerie_model::Member::votes);
        let agrees = wish.myids.iter().all(|myid| votes(myid) == wish.to_vote);
        let view = look.status.members.iter().filter(|member| member.votes()).map(|member| member.myid.to_string());
        vec![
            check(Condition::VotingView, agrees, view.collect::<Vec<_>>().join(", "), look.at),
            conditions::one_leader(look, voters),
            conditions::synced(look),
        ]
    })
    .await
}

/// Waits briefly after a lost response or another client's concurrent `reconfig`. Fails the step if its deadline has passed or ZooKeeper
/// refused.
async fn look_later(run: &mut Run<'_>, error: ReconfigError) -> Result<(), Halt> {
    let refused = || Halt::Failed(Trouble::ReconfigRefused { error: error.word().to_owned() });
    if !error.passes() {
        return Err(refused());
    }
    run.in_time(Condition::VotingView).map_err(|late| if error.is_answer() { refused() } else { late })?;
    tracing::info!(ensemble.name = %run.name, error = %error, "will read the configuration again");
    run.pause().await
}

fn view(config: &EnsembleConfig, run: &Run<'_>) -> Check {
    let voters: Vec<String> = config.voters().iter().map(ToString::to_string).collect();
    check(Condition::VotingView, true, voters.join(", "), run.services.clock.now())
}

/// Builds a joining member's `server.N` line from that of an existing member. Their hosts differ only in the pod name.
fn line(config: &EnsembleConfig, ensemble: &str, myid: MyId) -> Option<String> {
    let host = |myid: MyId| format!("{ensemble}-{}.", myid.saturating_sub(1));
    let rest = config.servers.iter().find_map(|server| server.address.strip_prefix(&host(server.myid)))?;
    let rest = rest.replacen(":observer", ":participant", 1);
    Some(format!("server.{myid}={}{rest}", host(myid)))
}

#[cfg(test)]
mod tests;
