//! Ships the transactions that follow an exact backup, one segment at a time.
//!
//! A chain ends only if every voter's logs prove that it can't be continued. A new backup then
//! begins the next one.

use menagerie_backup::{
    Error as FileError, LogPosition, Manifest, has_only_sessions, write_segment,
};
use menagerie_core::error::{LogError, Result};
use menagerie_model::{EnsembleName, Timestamp, Zxid};
use menagerie_store::{LogChain, LogSegment};
use tokio::time::timeout;
use tracing::{debug, warn};

use super::{
    blocking::{self, Size, WriteFailure},
    member::MemberFiles,
    segment_key,
};
use crate::{backups::BackupService, boxed};

/// Why a chain wasn't extended.
struct Stall {
    reason: String,
    is_final: bool,
}

impl Stall {
    fn passing(reason: impl ToString) -> Self {
        Self { reason: reason.to_string(), is_final: false }
    }
}

impl BackupService {
    /// Claims a chain whose next segment is due, other than those in `busy`.
    #[boxed]
    pub async fn claim_due_logs(&self, busy: &[i64]) -> Result<Option<LogChain>> {
        let now = self.clock.now();
        Ok(self
            .store
            .claim_log_chain(
                now,
                now.plus_ms(-1000 * i64::from(self.config.backup.exact.ship_every_s)),
                busy,
            )
            .await?)
    }

    #[boxed]
    pub async fn ship_logs(&self, chain: &LogChain) -> Result<()> {
        let name = &chain.ensemble;
        // A replica that hasn't listed the cluster yet would take the ensemble for deleted.
        if !self.state.is_listed(&name.cluster) {
            return Ok(());
        }
        // Closing can't be taken back, and another replica may have just turned shipping on.
        if !self.coverage(name).wants_logs() {
            self.refresh_modes().await?;
        }
        if !self.coverage(name).wants_logs()
            || self.state.observed(name).is_some_and(|observed| observed.uid != chain.ensemble_uid)
        {
            return Ok(self.store.close_log_chain(&chain.ensemble_uid).await?);
        }
        let limit = self.config.backup.time_limit();
        let result = timeout(limit, self.ship_from_any_member(chain)).await;
        if let Err(stall) =
            result.unwrap_or_else(|_| Err(Stall::passing("it took too long (backup.max_minutes)")))
        {
            if chain.error.is_none() || stall.is_final {
                warn!(
                    ensemble = %name,
                    error = stall.reason,
                    is_final = stall.is_final,
                    "could not ship transaction logs"
                );
            }
            self.store.fail_log_chain(chain, &stall.reason, stall.is_final).await?;
        }
        Ok(())
    }

    async fn ship_from_any_member(&self, chain: &LogChain) -> Result<(), Stall> {
        let name = &chain.ensemble;
        if self.lookup.status_of(name).is_err() {
            // A StatefulSet is briefly missing while Menagerie recreates it.
            return Err(Stall {
                reason: "the ensemble is gone".into(),
                is_final: self.lookup.running_operation(name).is_none(),
            });
        }
        let mut members = self.serving_files(name).map_err(Stall::passing)?;
        // The last member saves reading a log from its start.
        members.sort_by_key(|member| member.container.pod != chain.last_member);
        let mut reasons = Vec::new();
        let mut is_final = self.lookup.status_of(name).is_ok_and(|status| status.leader.is_some());
        let shipped_at = self.clock.now().floor_to_second();
        for member in &members {
            match self.ship_from(member, chain, shipped_at).await {
                Ok(()) => return Ok(()),
                Err(WriteFailure::Store(error)) => {
                    // It would only get larger.
                    let is_final = error.kind() == std::io::ErrorKind::FileTooLarge;
                    return Err(Stall {
                        reason: format!("could not store a segment: {error}"),
                        is_final,
                    });
                }
                Err(WriteFailure::Source(error)) => {
                    is_final &= error.is_in_data();
                    reasons.push(format!("{}: {error}", member.container.pod));
                }
            }
        }
        Err(Stall { reason: reasons.join("; "), is_final })
    }

    async fn ship_from(
        &self,
        member: &MemberFiles,
        chain: &LogChain,
        shipped_at: Timestamp,
    ) -> Result<(), WriteFailure> {
        let pod = member.container.pod.clone();
        let asked_at = self.clock.now();
        let on_leader = self.leader_zxid(&chain.ensemble).await;
        let (committed, _) = self
            .committed_zxid(&chain.ensemble, &pod)
            .await
            .map_err(|error| WriteFailure::Source(error.into()))?;
        let mut extended = chain.clone();
        if committed < chain.last_zxid {
            return Err(WriteFailure::Source(FileError::EndsEarly {
                reached: committed,
                needed: chain.last_zxid,
            }));
        }
        let segment = if is_idle(member, chain, committed).await {
            extended.idle_zxid = committed;
            None
        } else {
            self.store_segment(member, committed, shipped_at, &mut extended).await?
        };
        extended.covered_until = covered_until(&extended, asked_at, committed, on_leader);
        let failed =
            |error: menagerie_store::Error| WriteFailure::Store(std::io::Error::other(error));
        let is_extended = self
            .store
            .extend_log_chain(&extended, chain.last_zxid, segment)
            .await
            .map_err(failed)?;
        if is_extended {
            return Ok(());
        }
        // Another replica or a scan was faster, or the chain was closed. Retention would never find
        // a file without a row.
        if let (Some(segment), Some(archive)) = (segment, &self.archive)
            && !self.is_segment_listed(&chain.ensemble, shipped_at).await.map_err(failed)?
        {
            archive
                .remove(&segment_key(&chain.ensemble, shipped_at, segment.is_encrypted))
                .await
                .map_err(WriteFailure::Store)?;
        }
        Ok(())
    }

    /// Looks in every chain of the name, because a scan may have put the segment into a new one.
    async fn is_segment_listed(
        &self,
        name: &EnsembleName,
        shipped_at: Timestamp,
    ) -> Result<bool, menagerie_store::Error> {
        for chain in self.store.log_chains(name).await? {
            let segments = self.store.log_segments(chain.id, Zxid(0), chain.last_zxid).await?;
            if segments.iter().any(|segment| segment.shipped_at == shipped_at) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Asks the leader for its last transaction, if there is a leader that answers.
    async fn leader_zxid(&self, name: &EnsembleName) -> Option<Zxid> {
        let status = self.state.statuses.find(name)?.status;
        let pod = &status.members.get(usize::from(status.leader?))?.pod;
        match self.committed_zxid(name, pod).await {
            Ok((zxid, _)) => Some(zxid),
            Err(error) => {
                debug!(ensemble = %name, %error, "could not ask the leader for its zxid");
                None
            }
        }
    }

    /// Moves the end of `chain`. Returns `None` if there was an election, but no write.
    async fn store_segment(
        &self,
        member: &MemberFiles,
        committed: Zxid,
        shipped_at: Timestamp,
        chain: &mut LogChain,
    ) -> Result<Option<LogSegment>, WriteFailure> {
        let (archive, keys) = self
            .exact_store()
            .await
            .map_err(|error| WriteFailure::Store(std::io::Error::other(error.chain())))?;
        let is_encrypted = !keys.is_empty();
        let key = segment_key(&chain.ensemble, shipped_at, is_encrypted);
        let pod = member.container.pod.clone();
        let from = end_of(chain, member);
        let manifest = Manifest::new(
            chain.ensemble.to_string(),
            chain.ensemble_uid.clone(),
            pod.clone(),
            shipped_at,
        );
        let member = member.clone();
        let copied = blocking::put(
            &*archive,
            &key,
            Size::up_to(self.config.backup.max_mib),
            move |runtime, target| {
                write_segment(
                    &mut member.into_volume(runtime),
                    from,
                    committed,
                    manifest,
                    &keys,
                    target,
                )
            },
        );
        let copied = copied.await?;
        chain.last_zxid = copied.last.zxid;
        chain.last_at = copied.last.at;
        chain.last_member = pod;
        chain.last_record = copied.last.record;
        match copied.first_at {
            Some(first_at) => Ok(Some(LogSegment {
                last_zxid: chain.last_zxid,
                shipped_at,
                is_encrypted,
                first_at,
            })),
            None => archive.remove(&key).await.map(|()| None).map_err(WriteFailure::Store),
        }
    }
}

fn end_of(chain: &LogChain, member: &MemberFiles) -> LogPosition {
    let record =
        if member.container.pod == chain.last_member { chain.last_record.clone() } else { None };
    LogPosition { zxid: chain.last_zxid, at: chain.last_at, record }
}

/// Returns whether no znode has changed since the chain's end. If the log doesn't show that, the
/// attempt to ship it reports why.
async fn is_idle(member: &MemberFiles, chain: &LogChain, committed: Zxid) -> bool {
    if committed == chain.last_zxid {
        return true;
    }
    let from = end_of(chain, member);
    let member = member.clone();
    let check = blocking::run(move |runtime| {
        has_only_sessions(&mut member.into_volume(runtime), &from, committed)
    });
    check.await.ok_or_debug("could not check whether a log has changes") == Some(true)
}

/// Returns the time before which `chain` has every write. A follower that is cut off keeps serving
/// for `syncLimit` ticks, so only the leader's zxid, which was read first, proves that it had all
/// writes at `asked_at`.
fn covered_until(
    chain: &LogChain,
    asked_at: Timestamp,
    on_member: Zxid,
    on_leader: Option<Zxid>,
) -> Timestamp {
    if on_leader.is_some_and(|on_leader| on_member.has_reached(on_leader)) {
        return asked_at;
    }
    chain
        .last_at
        .map_or(chain.covered_until, |last_at| last_at.min(asked_at).max(chain.covered_until))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn period_grows_only_as_far_as_the_leader_confirms() {
        let at = Timestamp::from_ms;
        let chain = LogChain {
            id: 1,
            ensemble: EnsembleName::new("alpha", "orders", "zk"),
            ensemble_uid: "".into(),
            began_at: at(0),
            covered_until: at(10),
            last_zxid: Zxid(0x1_0000_0007),
            last_at: Some(at(15)),
            last_member: String::new(),
            last_record: None,
            idle_zxid: Zxid(0),
            is_open: true,
            error: None,
        };
        for (on_leader, expected) in [
            (Some(0x1_0000_0007), 20),
            (Some(0x1_0000_0008), 15),
            (Some(0x2_0000_0001), 15),
            (None, 15),
        ] {
            assert_eq!(
                covered_until(&chain, at(20), chain.last_zxid, on_leader.map(Zxid)),
                at(expected),
                "{on_leader:?}"
            );
        }
    }
}
