//! Finds out whether backups of earlier releases are complete. Those didn't count hidden digests.

use menagerie_core::error::Result;
use menagerie_model::{EnsembleName, Timestamp, backups::Backup};
use tracing::warn;

use super::{BackupService, file::RecordReader};
use crate::boxed;
use crate::encrypted_files::unreadable;

impl BackupService {
    /// Reads the unchecked backups of one ensemble, or of all. Returns the times of those that stay
    /// unchecked, because their files can't be read.
    #[boxed]
    pub async fn check_older_backups(&self, only: Option<&EnsembleName>) -> Result<Vec<Timestamp>> {
        let mut still_unchecked = Vec::new();
        let unchecked = self.store.unchecked_backups().await?;
        for (name, at) in
            unchecked.into_iter().filter(|(name, _)| only.is_none_or(|only| only == name))
        {
            match self.count_hidden_digests(&name, at).await {
                Ok(hidden_digests) => {
                    self.store.mark_backup_checked(&name, at, hidden_digests).await?
                }
                Err(error) => {
                    warn!(
                        ensemble = %name,
                        backup = at.rfc3339(),
                        error = error.chain(),
                        "could not check an older backup"
                    );
                    still_unchecked.push(at);
                }
            }
        }
        Ok(still_unchecked)
    }

    async fn count_hidden_digests(&self, name: &EnsembleName, at: Timestamp) -> Result<u64> {
        // Those releases encrypted no portable backup.
        let mut file = RecordReader::new(self.backup_content(name, &Backup::started(at)).await?);
        let mut count = 0;
        while let Some(records) = file.next().await.map_err(unreadable)? {
            count += records.iter().filter(|record| record.has_hidden_digests()).count() as u64;
        }
        Ok(count)
    }
}
