//! Watches the ensemble's owner replace the pods. Progress is judged by the pods and their servers' responses, never by an operator's
//! status.

use std::collections::{BTreeMap, BTreeSet};

use menagerie_model::{
    Member, Timestamp,
    action::pod_template::PodObject,
    operation::{Check, Condition},
};

use super::{
    super::{
        by_owner,
        conditions::{self, check},
        halt::Halt,
        look::Look,
        run::Run,
        wait::{idle_owner, owner_acts},
    },
    all_in, changes,
    own::waits_for_a_node,
    pod_values,
};

/// Waits until every pod has the new values and is serving, and the operator has caught up. Each member gets a full step timeout.
pub(in crate::engine) async fn await_pods(run: &mut Run<'_>, object: &PodObject) -> Result<(), Halt> {
    let (voters, members) = (run.plan.now.voters.len() as u16, run.plan.now.voters.len() + run.plan.now.observers.len());
    let mut known = Known::default();
    let mut renewed = 0;
    loop {
        if let Some(look) = run.look().await? {
            known.read(run, object, &look).await?;
            let now_renewed = look.status.members.iter().filter(|member| known.is_new(member) && serves(member)).count();
            if now_renewed > renewed {
                renewed = now_renewed;
                run.renew_deadline();
            }
            let mut checks = checks(&look, (renewed, members), voters);
            let done = checks.iter().all(|check| check.met);
            let unmet = checks.iter().find(|check| !check.met).map(|check| check.condition);
            let idle = idle_owner(&look).filter(|_| !done);
            checks.extend(idle.as_ref().map(|(trouble, since)| owner_acts(trouble, *since, look.at)));
            run.keep(checks).await?;
            if done {
                return Ok(());
            }
            known.notice(run, &look).await?;
            run.watch_the_margin(&look)?;
            run.in_time_or_idle(unmet.unwrap_or(Condition::PodAsWritten), idle)?;
        }
        run.pause().await?;
    }
}

fn serves(member: &Member) -> bool {
    member.state.serves() && member.facts.as_ref().is_some_and(|facts| facts.ready && !facts.terminating)
}

fn checks(look: &Look, (renewed, members): (usize, usize), voters: u16) -> Vec<Check> {
    vec![
        check(Condition::PodAsWritten, renewed >= members, format!("{renewed} of {members}"), look.at),
        conditions::one_leader(look, voters),
        conditions::synced(look),
        by_owner::caught_up(look),
    ]
}

/// How long an old pod may block the rollout before it is deleted. By then the owner has propagated the template.
const STUCK_S: i64 = 8;
/// The maximum number of stuck old pods to delete.
const FREED: usize = 3;

/// The rollout's pods, by UID. Each is read only once, because its values never change.
#[derive(Default)]
struct Known {
    new: BTreeMap<String, bool>,
    /// The time since which each old pod has blocked the rollout. Includes deleted pods.
    stuck: BTreeMap<String, Timestamp>,
    freed: BTreeSet<String>,
}

impl Known {
    async fn read(&mut self, run: &mut Run<'_>, object: &PodObject, look: &Look) -> Result<(), Halt> {
        let changes = changes(run);
        for member in &look.status.members {
            let Some(facts) = member.facts.as_ref().filter(|facts| !self.new.contains_key(&facts.uid)) else { continue };
            if let Some(values) = pod_values(run, object, &member.pod, &facts.uid).await? {
                self.new.insert(facts.uid.clone(), all_in(&changes, &values));
            }
        }
        Ok(())
    }

    fn is_new(&self, member: &Member) -> bool {
        member.facts.as_ref().is_some_and(|facts| self.new.get(&facts.uid).copied().unwrap_or_default())
    }

    /// Fails the operation if a new pod is unschedulable, and deletes an old pod that is unschedulable or crash-looping.
    ///
    /// Such an old pod blocks its controller forever (kubernetes#67250). It serves no clients, and its replacement gets the intended fix.
    /// Each is deleted only once.
    async fn notice(&mut self, run: &mut Run<'_>, look: &Look) -> Result<(), Halt> {
        let waits = |member: &&Member| member.facts.as_ref().and_then(waits_for_a_node).map(|message| (member.pod.clone(), message));
        let new = look.status.members.iter().filter(|member| self.is_new(member)).find_map(|member| waits(&member));
        run.notice_unplaced(look.at, new)?;
        let Some((pod, uid)) = self.stuck_for_long(look) else { return Ok(()) };
        let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
        while let Err(error) = cluster.delete_pod(&namespace, &pod, &uid, false).await {
            run.later(error).await?;
        }
        self.freed.insert(uid);
        Ok(())
    }

    /// Returns the name and UID of an old pod that has blocked the rollout for too long, unless the deletion limit is reached.
    fn stuck_for_long(&mut self, look: &Look) -> Option<(String, String)> {
        let stuck = look.status.members.iter().find_map(|member| {
            let facts = member.facts.as_ref()?;
            let is_old = self.new.get(&facts.uid) == Some(&false) && !self.freed.contains(&facts.uid);
            let in_the_way = waits_for_a_node(facts).is_some() || ends_again(look, member);
            (is_old && in_the_way).then(|| (member.pod.clone(), facts.uid.clone()))
        })?;
        let since = *self.stuck.entry(stuck.1.clone()).or_insert(look.at);
        (since.seconds_until(look.at) >= STUCK_S && self.freed.len() < FREED).then_some(stuck)
    }
}

/// Returns whether the member isn't serving, Kubernetes gives a reason, and a replacement pod would use a newer template.
fn ends_again(look: &Look, member: &Member) -> bool {
    let newest = look.observed.served.newest.as_ref();
    member.facts.as_ref().is_some_and(|facts| {
        let is_older = newest.is_some() && facts.revision.is_some() && facts.revision.as_ref() != newest;
        !member.state.serves() && facts.reason.is_some() && !facts.terminating && is_older
    })
}
