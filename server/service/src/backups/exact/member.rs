//! The members' files, read through commands in their containers.

use std::{io, time::Duration};

use backon::{ConstantBuilder, Retryable};
use menagerie_backup::{BLOCK_BYTES, RemoteFile, Volume};
use menagerie_core::observed::{Directories, Mode, ProbeOutcome};
use menagerie_kubernetes::Container;
use menagerie_model::{EnsembleName, Member, MemberState, Timestamp, Zxid};
use tokio::{
    task::JoinHandle,
    time::{Instant, sleep},
};
use tracing::debug;

use super::blocking::Runtime;
use crate::{backups::BackupService, boxed};

const READ_BACKOFF: ConstantBuilder =
    ConstantBuilder::new().with_max_times(2).with_delay(Duration::from_secs(1));
/// How long a member may take to log what it has applied.
const LOG_WAITS: u8 = 10;
const LOG_WAIT: Duration = Duration::from_millis(300);
const POLL_INTERVAL: Duration = Duration::from_millis(10);
const POLL_TIMEOUT: Duration = Duration::from_secs(30);

/// The place of one member's snapshots and logs.
#[derive(Clone)]
pub struct MemberFiles {
    pub container: Container,
    pub directories: Directories,
}

impl MemberFiles {
    #[boxed]
    pub async fn list(&self) -> io::Result<Vec<RemoteFile>> {
        let entries = self.container.list_files(&self.directories).await?;
        Ok(entries
            .into_iter()
            .map(|entry| RemoteFile { path: entry.path, bytes: entry.bytes })
            .collect())
    }

    pub const fn into_volume(self, runtime: Runtime) -> MemberVolume {
        MemberVolume { files: self, runtime, prefetched: None, waits: 0 }
    }
}

impl BackupService {
    /// Returns the files of the serving members, with the leader last. Leaves out those that have
    /// diverged.
    ///
    /// A diverged leader logs the digests of its own tree, so its copy would be the only one that
    /// passes verification.
    pub(super) fn serving_files(&self, name: &EnsembleName) -> Result<Vec<MemberFiles>, String> {
        if self.lacks_exec(name) {
            return Err("Menagerie lacks permission to run commands in the pods: bind the role \
                menagerie-files"
                .into());
        }
        let status = self.lookup.status_of(name).map_err(|error| error.chain())?;
        let mut members = status.members.clone();
        members.retain(Member::keeps_serving);
        if members.is_empty() {
            return Err("no member is serving".into());
        }
        let difference = self.state.evidence_of(name, &status.uid).difference;
        members.retain(|member| !difference.names(member.myid));
        if members.is_empty() {
            return Err("the data of every serving member differs from that of the majority".into());
        }
        // An observer may keep no log.
        members.sort_by_key(|member| {
            (member.state == MemberState::Leader, member.state == MemberState::Observer)
        });
        let files: Vec<MemberFiles> = members
            .iter()
            .filter_map(|member| {
                let conf = self.state.update_probe(name, &member.pod, |probe| probe.conf.clone());
                self.member_files(name, member, conf.flatten().map(|conf| conf.directories))
            })
            .collect();
        if files.is_empty() {
            return Err("the members don't report their dataDir: allow the command `conf`, or \
                enable the AdminServer"
                .into());
        }
        Ok(files)
    }

    /// Without `reported` directories, uses those that the pod template implies. Wrong ones fail a
    /// backup, because it must reach the member's own zxid. Those of Menagerie's own members, the
    /// only ones that are written to, are always known.
    pub(super) fn member_files(
        &self,
        name: &EnsembleName,
        member: &Member,
        reported: Option<Directories>,
    ) -> Option<MemberFiles> {
        let observed = self.state.observed(name)?;
        let image = member.facts.as_ref()?.image.as_deref();
        let container =
            self.clusters.find(&name.cluster)?.container(&name.namespace, &member.pod, image);
        if let Some(directories) = reported {
            return Some(MemberFiles { container, directories });
        }
        let mounts = &observed.members.iter().find(|observed| observed.pod == member.pod)?.mounts;
        let implied = mounts.default_dirs.as_ref().or(mounts.likely_dirs.as_ref())?;
        Some(MemberFiles { container, directories: implied.clone() })
    }

    /// Asks a member for the last transaction that it has applied, which is committed while it
    /// serves. Also returns the time of that.
    pub(super) async fn committed_zxid(
        &self,
        name: &EnsembleName,
        pod: &str,
    ) -> io::Result<(Zxid, Timestamp)> {
        let asked = Instant::now();
        self.state.poll_requests.request(name);
        while asked.elapsed() < POLL_TIMEOUT {
            sleep(POLL_INTERVAL).await;
            let last = self.state.update_probe(name, pod, |probe| {
                if probe.polled_at > Some(asked) { probe.last.clone() } else { None }
            });
            match last.flatten() {
                Some((at, ProbeOutcome::Serving { mode, srvr })) if mode != Mode::ReadOnly => {
                    return Ok((srvr.zxid, at));
                }
                Some(_) => break,
                None => {}
            }
        }
        Err(io::Error::other("it has stopped serving"))
    }
}

#[derive(Clone, PartialEq, Eq)]
struct Range {
    path: String,
    first_block: u64,
    blocks: u64,
}

pub struct MemberVolume {
    files: MemberFiles,
    runtime: Runtime,
    /// If it isn't needed, the task still reads its range to the end.
    prefetched: Option<(Range, JoinHandle<io::Result<Vec<u8>>>)>,
    waits: u8,
}

impl Volume for MemberVolume {
    fn list(&mut self) -> io::Result<Vec<RemoteFile>> {
        self.runtime.wait(self.files.list())
    }

    fn read(&mut self, path: &str, first_block: u64, blocks: u64) -> io::Result<Vec<u8>> {
        let range = Range { path: path.to_owned(), first_block, blocks };
        let task = match self.prefetched.take() {
            Some((prefetched, task)) if prefetched == range => task,
            _ => self.spawn_read(range),
        };
        self.runtime.wait(async { task.await? })
    }

    fn prefetch(&mut self, path: &str, first_block: u64, blocks: u64) {
        let range = Range { path: path.to_owned(), first_block, blocks };
        self.prefetched = Some((range.clone(), self.spawn_read(range)));
    }

    fn wait(&mut self) -> bool {
        self.waits += 1;
        if self.waits <= LOG_WAITS {
            std::thread::sleep(LOG_WAIT);
        }
        self.waits <= LOG_WAITS
    }
}

impl MemberVolume {
    fn spawn_read(
        &self,
        Range { path, first_block, blocks }: Range,
    ) -> JoinHandle<io::Result<Vec<u8>>> {
        let container = self.files.container.clone();
        self.runtime.handle.spawn(async move {
            (|| container.read_blocks(&path, BLOCK_BYTES, first_block, blocks))
                .retry(READ_BACKOFF)
                .notify(|error, _| debug!(%error, "will read a member's file again"))
                .await
        })
    }
}
