//! Checks that the voters that stay are in contact with their leader, which polls can't show in the first seconds of a partition.
//!
//! A silent voter delays a step, but doesn't block it. Once `syncLimit` has passed, a partition shows in the polls. If they still pass, the
//! silence has another cause, and a restart may be its cure.

use std::time::Duration;

use futures::future::join_all;
use menagerie_model::MyId;
use menagerie_zookeeper::contact::is_silent;
use tokio::time::Instant;

use super::{run::Run, snapshot::Snapshot};

/// How long a result counts.
const MAX_AGE: Duration = Duration::from_secs(2);
/// The wait for a silent voter, unless the ensemble is known to need longer to notice a partition.
const MIN_WAIT_S: u16 = 30;

/// The result of the latest check.
#[derive(Default)]
pub(super) struct ContactCheck {
    checked_at: Option<Instant>,
    silent_pods: Vec<String>,
    /// The end of the wait for the silent voters, if there are any.
    wait_until: Option<Instant>,
}

impl ContactCheck {
    /// Opens a session with each serving voter except the target, unless the last result still counts.
    pub async fn refresh(&mut self, run: &mut Run<'_>, snapshot: &Snapshot, target: Option<MyId>) {
        if self.checked_at.is_some_and(|checked_at| checked_at.elapsed() < MAX_AGE) {
            return;
        }
        self.silent_pods = silent_pods(run, snapshot, target).await;
        if self.silent_pods.is_empty() {
            self.wait_until = None;
        } else if self.wait_until.is_none() {
            self.wait_until = Some(Instant::now() + Duration::from_secs(run.steady_period_s(MIN_WAIT_S).await.into()));
        }
        self.checked_at = Some(Instant::now());
    }

    /// Returns the pods that the step must still wait for.
    pub fn awaited_pods(&self) -> &[String] {
        if self.wait_until.is_some_and(|wait_until| Instant::now() < wait_until) { &self.silent_pods } else { &[] }
    }
}

async fn silent_pods(run: &Run<'_>, snapshot: &Snapshot, target: Option<MyId>) -> Vec<String> {
    let staying =
        snapshot.status.members.iter().filter(|member| member.votes() && member.state.is_serving() && Some(member.myid) != target);
    let pods: Vec<&String> = staying.map(|member| &member.pod).collect();
    let hosts = run.services.hosts_of(&run.name).await;
    let checks = hosts.hosts.iter().filter(|host| pods.contains(&&host.pod));
    let checks = checks.map(|host| async move { is_silent(host).await.then(|| host.pod.clone()) });
    join_all(checks).await.into_iter().flatten().collect()
}
