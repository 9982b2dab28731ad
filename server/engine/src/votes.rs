//! Adds and removes voters with `reconfig`, always conditional on the configuration that was just
//! read.
//!
//! All votes of a step change in one commit, because between two commits the ensemble could be left
//! with an even number of voters. A server is promoted only once it is synced; ZooKeeper itself
//! would accept one that isn't running. After a lost response the configuration is read again. Only
//! a refusal by ZooKeeper ends the step.

use menagerie_model::{
    MyId,
    ensemble::driver::ScalingMethod,
    operations::{Check, Condition, FailureReason, StepRecord},
};
use menagerie_zookeeper::{
    config::EnsembleConfig,
    reconfig::{ReconfigError, SuperUser},
    session::Hosts,
};
use secrecy::SecretString;

use super::{
    conditions::{self, check},
    guard,
    halt::Halt,
    run::Run,
    scale,
    snapshot::Snapshot,
};

/// Promotes joining members to voters once they are synced.
pub(super) async fn promote(run: &mut Run<'_>) -> Result<(), Halt> {
    let change = VoteChange {
        myids: batched_members(&run.progress.steps, run.step_index),
        should_vote: true,
    };
    let credentials = load_credentials(run).await?;
    if !is_applied(run, &credentials, &change).await? {
        run.wait_until(0, |snapshot| scale::all_joined(snapshot, &change.myids)).await?;
    }
    apply(run, &credentials, &change).await
}

/// Removes the members' votes. They run as non-voters until their pods are stopped. A leader among
/// them hands over first.
pub(super) async fn demote(run: &mut Run<'_>) -> Result<(), Halt> {
    let change = VoteChange {
        myids: batched_members(&run.progress.steps, run.step_index),
        should_vote: false,
    };
    let credentials = load_credentials(run).await?;
    apply(run, &credentials, &change).await
}

/// Removes any votes that these members still have, because their operator left them behind or they
/// were restored after the plan's own step.
pub(super) async fn demote_remaining(run: &mut Run<'_>, myids: Vec<MyId>) -> Result<(), Halt> {
    let credentials = load_credentials(run).await?;
    apply(run, &credentials, &VoteChange { myids, should_vote: false }).await
}

/// Returns the voters in the ensemble's committed configuration, which is world-readable.
pub(super) async fn committed_voters(run: &mut Run<'_>) -> Result<Vec<MyId>, Halt> {
    loop {
        match connect(run, &Credentials::Anonymous).await {
            Ok(session) => return Ok(session.config.voters()),
            Err(error) => wait_to_retry(run, error).await?,
        }
    }
}

/// The members to promote or demote.
struct VoteChange {
    myids: Vec<MyId>,
    should_vote: bool,
}

impl VoteChange {
    fn is_met_by(&self, config: &EnsembleConfig) -> bool {
        let voters = config.voters();
        self.myids.iter().all(|myid| voters.contains(myid) == self.should_vote)
    }

    /// Applies the outstanding part of the change in one `reconfig`.
    async fn write(
        &self,
        user: &SuperUser,
        config: &EnsembleConfig,
        ensemble: &str,
    ) -> Result<EnsembleConfig, ReconfigError> {
        let voters = config.voters();
        let pending: Vec<MyId> = self
            .myids
            .iter()
            .copied()
            .filter(|myid| voters.contains(myid) != self.should_vote)
            .collect();
        if !self.should_vote {
            return user.remove_voters(&pending, config.version).await;
        }
        let lines: Option<Vec<String>> =
            pending.iter().map(|myid| server_line(config, ensemble, *myid)).collect();
        user.add_voters(&lines.ok_or(ReconfigError::NoConfig)?, config.version).await
    }
}

/// Returns the members of a step and of the directly following steps of the same kind. Plans from
/// an earlier release have one step per vote.
fn batched_members(steps: &[StepRecord], index: usize) -> Vec<MyId> {
    let promotes =
        steps.get(index).and_then(|record| record.step.vote_change()).map(|(promotes, _)| promotes);
    let same_kind = steps
        .iter()
        .skip(index)
        .map_while(|record| record.step.vote_change().filter(|(kind, _)| Some(*kind) == promotes));
    same_kind.flat_map(|(_, myids)| myids).collect()
}

/// Returns whether the committed configuration already includes the change.
async fn is_applied(
    run: &mut Run<'_>,
    credentials: &Credentials,
    change: &VoteChange,
) -> Result<bool, Halt> {
    loop {
        match connect(run, credentials).await {
            Ok(session) => return Ok(change.is_met_by(&session.config)),
            Err(error) => wait_to_retry(run, error).await?,
        }
    }
}

/// Applies the change if necessary, and waits until the members agree with it.
///
/// Each round first reads the configuration, because the change may have been committed despite a
/// lost response or a refusal.
async fn apply(
    run: &mut Run<'_>,
    credentials: &Credentials,
    change: &VoteChange,
) -> Result<(), Halt> {
    let mut guards_passed = false;
    let mut last_error = None;
    let voters = loop {
        let ReconfigSession { user, config, hosts } = match connect(run, credentials).await {
            Ok(session) => session,
            Err(error) => {
                wait_to_retry(run, error).await?;
                continue;
            }
        };
        if change.is_met_by(&config) {
            run.save_checks(vec![voting_view_check(&config, run)]).await?;
            break config.voters().len() as u16;
        }
        match last_error.take() {
            Some(error) => wait_to_retry(run, error).await?,
            // Don't hold the session during a possibly long wait. The next round reconnects and
            // reads the configuration again.
            None if !guards_passed => {
                drop((user, hosts));
                guard::recheck(run).await?;
                if change.should_vote {
                    // Waiting for the guards may have taken a long time.
                    run.wait_until(0, |snapshot| scale::all_joined(snapshot, &change.myids))
                        .await?;
                }
                guards_passed = true;
            }
            None => last_error = change.write(&user, &config, &run.name.name).await.err(),
        }
    };
    await_agreement(run, change, voters).await
}

/// Waits until the members report the new voters, all synced under one leader.
async fn await_agreement(run: &mut Run<'_>, change: &VoteChange, voters: u16) -> Result<(), Halt> {
    run.wait_until(0, |snapshot: &Snapshot| {
        let votes =
            |myid: &MyId| snapshot.member(*myid).is_some_and(menagerie_model::Member::votes);
        let agrees = change.myids.iter().all(|myid| votes(myid) == change.should_vote);
        let view = snapshot
            .status
            .members
            .iter()
            .filter(|member| member.votes())
            .map(|member| member.myid.to_string());
        vec![
            check(Condition::VotingView, agrees, view.collect::<Vec<_>>().join(", "), snapshot.at),
            conditions::one_leader(snapshot, voters),
            conditions::synced(snapshot),
        ]
    })
    .await
}

/// Waits briefly after a lost response or another client's concurrent `reconfig`. Fails the step if
/// its deadline has passed or ZooKeeper refused.
pub(super) async fn wait_to_retry(run: &mut Run<'_>, error: ReconfigError) -> Result<(), Halt> {
    let refused =
        || Halt::Failed(FailureReason::ReconfigRefused { error: error.code().to_owned() });
    if !error.is_retryable() {
        return Err(refused());
    }
    if let Err(timed_out) = run.check_deadline(Condition::VotingView) {
        return Err(if error.is_from_server() { refused() } else { timed_out });
    }
    tracing::info!(ensemble.name = %run.name, error = %error, "will read the configuration again");
    run.tick().await
}

fn voting_view_check(config: &EnsembleConfig, run: &Run<'_>) -> Check {
    let voters: Vec<String> = config.voters().iter().map(ToString::to_string).collect();
    check(Condition::VotingView, true, voters.join(", "), run.clock.now())
}

/// Builds a joining member's `server.N` line from that of an existing member. Their hosts differ
/// only in the pod name.
pub(super) fn server_line(config: &EnsembleConfig, ensemble: &str, myid: MyId) -> Option<String> {
    config.servers.iter().find_map(|server| {
        let (ordinal, rest) =
            server.address.strip_prefix(ensemble)?.strip_prefix('-')?.split_once('.')?;
        let ordinal = ordinal.parse::<u16>().ok()?.checked_add(myid)?.checked_sub(server.myid)?;
        Some(format!(
            "server.{myid}={ensemble}-{ordinal}.{}",
            rest.replacen(":observer", ":participant", 1)
        ))
    })
}

/// The credentials for changing the configuration.
pub(super) enum Credentials {
    /// The superuser's password.
    Password(SecretString),
    /// No authentication. The pravega operator disables ACL checks on its members (`skipACL=yes`).
    Anonymous,
}

/// A session that can change the configuration, the configuration read through it, and the routes
/// to the members that must stay open for it.
pub(super) struct ReconfigSession {
    pub user: SuperUser,
    pub config: EnsembleConfig,
    hosts: Hosts,
}

pub(super) async fn connect(
    run: &Run<'_>,
    credentials: &Credentials,
) -> Result<ReconfigSession, ReconfigError> {
    let hosts = run.services.hosts_for_passwords(&run.name).await;
    let password = match credentials {
        Credentials::Password(password) => Some(password),
        Credentials::Anonymous => None,
    };
    let user = SuperUser::connect_to_hosts(&hosts.hosts, password).await?;
    let config = user.config().await?;
    Ok(ReconfigSession { user, config, hosts })
}

/// Reads the superuser's password if one is needed. An ensemble with Menagerie's layout can't be
/// reconfigured without it.
///
/// The password is read from its Secret on demand, and held only for the step.
pub(super) async fn load_credentials(run: &mut Run<'_>) -> Result<Credentials, Halt> {
    let cluster = run.cluster()?;
    let secret = loop {
        match run.snapshot().await? {
            Some(snapshot) if snapshot.observed.scaling == ScalingMethod::Operator => {
                return Ok(Credentials::Anonymous);
            }
            Some(snapshot) => break snapshot.observed.super_secret.clone(),
            None => run.tick().await?,
        }
    };
    let Some(secret) = secret else {
        return Err(Halt::Failed(FailureReason::ReconfigRefused {
            error: ReconfigError::NoAuth.code().to_owned(),
        }));
    };
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.read_super_secret(&namespace, &secret))
        .await
        .map(Credentials::Password)
}

#[cfg(test)]
mod tests;
