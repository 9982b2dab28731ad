//! Watches the ensemble's owner replace the pods. Progress is judged by the pods and their servers'
//! responses, never by an operator's status.

use std::collections::{BTreeMap, BTreeSet};

use menagerie_model::{
    Member, Timestamp, Uid,
    actions::pod_template::PodObject,
    operations::{Check, Condition},
};

use super::{
    super::{
        conditions::{self, check},
        halt::Halt,
        operator_scale,
        run::Run,
        snapshot::Snapshot,
        wait::{idle_owner, idle_owner_check},
    },
    all_applied, changes,
    direct::unschedulable_message,
    pod_values,
};

/// Waits until every pod has the new values and is serving, and the operator has caught up. Each
/// member gets a full step timeout.
pub(crate) async fn await_pods(run: &mut Run<'_>, object: &PodObject) -> Result<(), Halt> {
    let voters = run.plan.now.voters.len() as u16;
    let members = run.plan.now.voters.len() + run.plan.now.observers.len();
    let mut tracker = PodTracker::default();
    let mut updated = 0;
    loop {
        if let Some(snapshot) = run.snapshot().await? {
            tracker.refresh(run, object, &snapshot).await?;
            let now_updated = snapshot
                .status
                .members
                .iter()
                .filter(|member| tracker.is_new(member) && is_serving(member))
                .count();
            if now_updated > updated {
                updated = now_updated;
                run.renew_deadline();
            }
            let mut checks = checks(&snapshot, updated, members, voters);
            let done = checks.iter().all(|check| check.met);
            let unmet = checks.iter().find(|check| !check.met).map(|check| check.condition);
            let idle = if done { None } else { idle_owner(&snapshot) };
            if let Some((problem, since)) = &idle {
                checks.push(idle_owner_check(problem, *since, snapshot.at));
            }
            run.save_checks(checks).await?;
            if done {
                return Ok(());
            }
            tracker.handle_stuck_pods(run, &snapshot).await?;
            run.check_quorum_margin(&snapshot)?;
            run.check_deadline_with_owner(unmet.unwrap_or(Condition::PodAsWritten), idle)?;
        }
        run.tick().await?;
    }
}

fn is_serving(member: &Member) -> bool {
    member.state.is_serving()
        && member.facts.as_ref().is_some_and(|facts| facts.ready && !facts.terminating)
}

fn checks(snapshot: &Snapshot, updated: usize, members: usize, voters: u16) -> Vec<Check> {
    vec![
        check(
            Condition::PodAsWritten,
            updated >= members,
            format!("{updated} of {members}"),
            snapshot.at,
        ),
        conditions::one_leader(snapshot, voters),
        conditions::synced(snapshot),
        operator_scale::caught_up(snapshot),
    ]
}

/// How long an old pod may block the rollout before it is deleted. By then the owner has propagated
/// the template.
const STUCK_TIMEOUT_S: i64 = 8;
/// The maximum number of stuck old pods to delete.
const MAX_DELETED_PODS: usize = 3;

/// The rollout's pods, by UID. Each is read only once, because its values never change.
#[derive(Default)]
struct PodTracker {
    has_new_values: BTreeMap<Uid, bool>,
    /// The time since which each old pod has blocked the rollout. Includes deleted pods.
    stuck: BTreeMap<Uid, Timestamp>,
    deleted: BTreeSet<Uid>,
}

impl PodTracker {
    async fn refresh(
        &mut self,
        run: &mut Run<'_>,
        object: &PodObject,
        snapshot: &Snapshot,
    ) -> Result<(), Halt> {
        let changes = changes(run);
        for member in &snapshot.status.members {
            let Some(facts) = member
                .facts
                .as_deref()
                .filter(|facts| !self.has_new_values.contains_key(&facts.uid))
            else {
                continue;
            };
            if let Some(values) = pod_values(run, object, &member.pod, &facts.uid).await? {
                self.has_new_values.insert(facts.uid.clone(), all_applied(&changes, &values));
            }
        }
        Ok(())
    }

    fn is_new(&self, member: &Member) -> bool {
        member
            .facts
            .as_ref()
            .is_some_and(|facts| self.has_new_values.get(&facts.uid).copied().unwrap_or_default())
    }

    /// Fails the operation if a new pod is unschedulable, and deletes an old pod that is
    /// unschedulable or crash-looping.
    ///
    /// Such an old pod blocks its controller forever (kubernetes#67250). It serves no clients, and
    /// its replacement gets the intended fix. Each is deleted only once.
    async fn handle_stuck_pods(
        &mut self,
        run: &mut Run<'_>,
        snapshot: &Snapshot,
    ) -> Result<(), Halt> {
        let pending = snapshot.status.members.iter().filter(|member| self.is_new(member)).find_map(
            |member| {
                let message = unschedulable_message(member.facts.as_deref()?)?;
                Some((member.pod.clone(), message))
            },
        );
        run.check_scheduling_timeout(snapshot.at, pending)?;
        let Some((pod, uid)) = self.next_stuck_pod(snapshot) else { return Ok(()) };
        let cluster = run.cluster()?;
        let namespace = run.name.namespace.clone();
        while let Err(error) = cluster.delete_pod(&namespace, &pod, &uid, false).await {
            run.wait_to_retry(error).await?;
        }
        self.deleted.insert(uid);
        Ok(())
    }

    /// Returns the name and UID of an old pod that has blocked the rollout for too long, unless the
    /// deletion limit is reached.
    fn next_stuck_pod(&mut self, snapshot: &Snapshot) -> Option<(String, Uid)> {
        let (pod, uid) = snapshot.status.members.iter().find_map(|member| {
            let facts = member.facts.as_deref()?;
            let is_old = self.has_new_values.get(&facts.uid) == Some(&false)
                && !self.deleted.contains(&facts.uid);
            let is_blocking = unschedulable_message(facts).is_some()
                || is_failing_on_old_revision(snapshot, member);
            (is_old && is_blocking).then(|| (member.pod.clone(), facts.uid.clone()))
        })?;
        let since = *self.stuck.entry(uid.clone()).or_insert(snapshot.at);
        if since.seconds_until(snapshot.at) < STUCK_TIMEOUT_S
            || self.deleted.len() >= MAX_DELETED_PODS
        {
            return None;
        }
        Some((pod, uid))
    }
}

/// Returns whether the member isn't serving, Kubernetes gives a reason, and a replacement pod would
/// use a newer template.
fn is_failing_on_old_revision(snapshot: &Snapshot, member: &Member) -> bool {
    let newest = snapshot.observed.last_known_good.newest.as_ref();
    let Some(facts) = &member.facts else { return false };
    let is_older =
        newest.is_some() && facts.revision.is_some() && facts.revision.as_ref() != newest;
    let is_failing = !member.state.is_serving() && facts.reason.is_some() && !facts.terminating;
    is_failing && is_older
}
