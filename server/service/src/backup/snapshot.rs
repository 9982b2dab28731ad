//! Streams a member's native snapshot to the caller. It contains every znode regardless of ACLs, so it is audited and limited to
//! administrators.

use std::{sync::Arc, time::Duration};

use menagerie_core::{context::OpContext, error::Result};
use menagerie_kubernetes::Place;
use menagerie_model::{EnsembleName, Verb, audit::AuditAction, backup::BackupObstacle, ensemble::release::number};
use menagerie_store::{AuditIntent, AuditOutcome};
use menagerie_zookeeper::admin_server::{SnapshotError, snapshot};
use serde_json::json;
use tokio::time::timeout;

use super::{Download, blocked};
use crate::Services;

const OPEN: Duration = Duration::from_secs(5);

impl Services {
    /// Requests a snapshot from a member, preferring a follower.
    pub async fn take_snapshot(self: &Arc<Self>, cx: &OpContext, name: &EnsembleName) -> Result<Download> {
        cx.authorize(Verb::Admin, name)?;
        self.status_of(name)?;
        let place = self.snapshot_place(name).ok_or_else(|| blocked(BackupObstacle::NoSnapshots))?;
        let intent = AuditIntent::new(cx, AuditAction::TakeSnapshot, self.clock.now()).on(name);
        let number = self.store.begin_audit(&intent.changing(None, Some(json!({ "member": place.pod })))).await?;
        let (services, actor, name) = (self.clone(), cx.clone(), name.clone());
        self.carried_out(cx, number, async move { services.snapshot_at(&actor, &name, &place).await }, |_, now| AuditOutcome::done(now))
            .await
    }

    /// Returns the AdminServer of a member that supports the `snapshot` command. Before 3.9.4 the command can alter the live tree
    /// (ZOOKEEPER-4872).
    pub(super) fn snapshot_place(&self, name: &EnsembleName) -> Option<Place> {
        let mut members = self.answering(name);
        members.retain(|member| member.fresh().and_then(|srvr| number(&srvr.value.version)).is_some_and(|number| number >= (3, 9, 4)));
        let (place, admin) = self.places_of(name, &members).into_iter().next()?;
        Some(Place { port: admin?, ..place })
    }

    async fn snapshot_at(&self, cx: &OpContext, name: &EnsembleName, place: &Place) -> Result<Download> {
        let silent = || blocked(BackupObstacle::NoSnapshots);
        let cluster = self.clusters.find(&name.cluster).ok_or_else(silent)?;
        // The command requires a login even if the root is open to anyone. Try a dummy first, so that no password is sent needlessly.
        let mut logins = vec![("menagerie".to_owned(), "anyone".into())];
        for (credential, password) in self.digest_logins(&cx.rights(), name).await {
            logins.push((credential.user, password));
        }
        for (user, password) in logins {
            let stream = timeout(OPEN, cluster.open(place)).await.map_err(|_| silent())?.map_err(|error| silent().because(error))?;
            return match snapshot(stream, &user, &password).await {
                Ok(taken) => Ok(Download { name: format!("snapshot.{:x}", taken.zxid), bytes: taken.bytes, content: taken.content }),
                Err(SnapshotError::Denied) => continue,
                Err(SnapshotError::Off) => Err(blocked(BackupObstacle::SnapshotsOff)),
                Err(SnapshotError::TooSoon) => Err(blocked(BackupObstacle::SnapshotTooSoon)),
                Err(SnapshotError::Failed(error)) => Err(silent().because(error)),
            };
        }
        Err(blocked(BackupObstacle::SnapshotDenied))
    }
}
