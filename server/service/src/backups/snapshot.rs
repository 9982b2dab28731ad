//! Streams a member's native snapshot to the caller. It contains every znode regardless of ACLs, so
//! it is audited and limited to administrators.

use std::time::Duration;

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_kubernetes::{MemberRoute, PodPort};
use menagerie_model::{
    EnsembleName, Verb, audit::AuditAction, backups::BackupBlocker,
    ensemble::release::parse_version,
};
use menagerie_store::{AuditIntent, AuditOutcome};
use menagerie_zookeeper::admin_server::{SnapshotError, snapshot};
use serde_json::json;

use super::{BackupService, Download, blocked};
use crate::boxed;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);

impl BackupService {
    /// Requests a snapshot from a member, preferring a follower.
    #[boxed]
    pub async fn take_snapshot(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Download> {
        cx.authorize(Verb::Admin, name)?;
        self.lookup.status_of(name)?;
        let target =
            self.snapshot_target(name).ok_or_else(|| blocked(BackupBlocker::NoSnapshots))?;
        let intent =
            AuditIntent::new(cx, AuditAction::TakeSnapshot, self.clock.now()).with_ensemble(name);
        let number = self
            .store
            .begin_audit(&intent.with_change(None, Some(json!({ "member": target.pod }))))
            .await?;
        let service = self.clone();
        let actor = cx.clone();
        let name = name.clone();
        self.audit
            .run_and_record(
                cx,
                number,
                async move { service.fetch_snapshot(&actor, &name, &target).await },
                |_, now| AuditOutcome::done(now),
            )
            .await
    }

    /// Returns the AdminServer of a member that supports the `snapshot` command. Before 3.9.4 the
    /// command can alter the live tree (ZOOKEEPER-4872).
    pub(super) fn snapshot_target(&self, name: &EnsembleName) -> Option<PodPort> {
        let mut members = self.sessions.connectable_members(name);
        members.retain(|member| {
            member
                .current_srvr()
                .and_then(|srvr| parse_version(&srvr.value.version))
                .is_some_and(|number| number >= (3, 9, 4))
        });
        let (target, admin_port) = self.lookup.member_ports(name, &members).into_iter().next()?;
        Some(PodPort { port: admin_port?, ..target })
    }

    async fn fetch_snapshot(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        target: &PodPort,
    ) -> Result<Download> {
        let unavailable = || blocked(BackupBlocker::NoSnapshots);
        let route = self.clusters.route(&name.cluster).ok_or_else(unavailable)?;
        // The command requires a login even if the root is open to anyone. Try a dummy first, so
        // that no password is sent needlessly.
        let mut logins = vec![("menagerie".to_owned(), "anyone".into())];
        for (credential, password) in self.sessions.digest_logins(&cx.rights(), name).await {
            logins.push((credential.user, password));
        }
        // The AdminServer has no TLS.
        let needs_encryption = self.sessions.has_tls_sessions(&cx.rights(), name);
        for (index, (user, password)) in logins.into_iter().enumerate() {
            let stream = match &route {
                route if index == 0 || !needs_encryption => {
                    route.open_stream_within(target, CONNECT_TIMEOUT).await
                }
                MemberRoute::Cluster(cluster) => cluster.open_encrypted(target).await,
                MemberRoute::Direct => break,
            };
            let stream = stream.map_err(|error| unavailable().with_source(error))?;
            return match snapshot(stream, &user, &password).await {
                Ok(file) => Ok(Download {
                    name: format!("snapshot.{:x}", file.zxid),
                    bytes: file.bytes,
                    content: file.content,
                }),
                Err(SnapshotError::Denied) => continue,
                Err(SnapshotError::Disabled) => Err(blocked(BackupBlocker::SnapshotsOff)),
                Err(SnapshotError::RateLimited) => Err(blocked(BackupBlocker::SnapshotTooSoon)),
                Err(SnapshotError::Failed(error)) => Err(unavailable().with_source(error)),
            };
        }
        Err(blocked(BackupBlocker::SnapshotDenied))
    }
}
