//! Finds the client of a large deletion in the shipped logs.

use std::time::Duration;

use menagerie_backup::find_main_deleter;
use menagerie_core::error::{LogError, Result};
use menagerie_model::{EnsembleStatus, Zxid, ensemble::client::format_session_id};
use tokio::time::timeout;

use super::{blocking, point::read_error, segment_key};
use crate::{
    backups::BackupService,
    boxed,
    clients::survey::{Deleter, Deletion},
};

const READ_TIMEOUT: Duration = Duration::from_secs(30);

impl BackupService {
    /// Names the session that has made most of the deletes, with its client if that is known.
    #[boxed]
    pub async fn find_deleter(&self, status: &EnsembleStatus, deletion: &Deletion) -> Deleter {
        let read = timeout(READ_TIMEOUT, self.read_deleter(status, deletion)).await;
        let Some(read) = read.ok_or_debug("could not read the shipped logs in time") else {
            return Deleter::Unknown;
        };
        read.ok_or_debug("could not read the shipped logs").unwrap_or(Deleter::Pending)
    }

    async fn read_deleter(&self, status: &EnsembleStatus, deletion: &Deletion) -> Result<Deleter> {
        let name = &status.name;
        let chains = self.store.log_chains(name).await?;
        let Some(chain) = chains.iter().find(|chain| self.is_shipping(chain)) else {
            return Ok(Deleter::Unknown);
        };
        if chain.covered_until < deletion.noticed_at {
            return Ok(Deleter::Pending);
        }
        let mut files = Vec::new();
        for segment in self.store.log_segments(chain.id, Zxid(0), chain.last_zxid).await? {
            if segment.shipped_at >= deletion.whole_at.floor_to_second() {
                files.push(segment_key(name, segment.shipped_at, segment.is_encrypted));
            }
            if segment.shipped_at > deletion.noticed_at {
                break;
            }
        }
        let (archive, keys) = self.exact_store().await?;
        let path = deletion.path.clone();
        let read = blocking::run(move |runtime| {
            find_main_deleter(&runtime.open_series(&archive, files), &keys, &path)
        });
        let main = read.await.map_err(read_error)?;
        let Some((session, _)) = main.filter(|(_, deletes)| deletes * 2 > deletion.znodes) else {
            return Ok(Deleter::Unknown);
        };
        let session = format_session_id(session.0.cast_signed());
        let clients = self.clients.known_clients(&status.uid, &[&session]).await?;
        Ok(Deleter::Named(match clients.get(&session) {
            Some(client) => format!("{}, {session}", client.name()),
            None => session,
        }))
    }
}
