//! Saves the znodes of a member whose data differs, before it is replaced.
//!
//! The file has the format of a backup, but isn't listed as one: a restore of the newest backup
//! must not bring that data back.

use std::io::{self, Write};

use bytes::Bytes;
use flate2::{Compression, write::GzEncoder};
use futures::{StreamExt, stream};
use menagerie_core::error::{Error, Result};
use menagerie_model::{EnsembleName, OperationId};

use super::{BackupService, file::RecordReader, key_suffix};
use crate::{
    boxed,
    znodes::{Export, ZnodeService},
};

impl BackupService {
    /// Exports the member in `pod`, reads the file back, and returns its key. Fails if an ACL hides
    /// any znode.
    #[boxed]
    pub async fn export_member(
        &self,
        name: &EnsembleName,
        pod: &str,
        operation: &OperationId,
    ) -> Result<String> {
        let session = self
            .sessions
            .member_session(name, pod)
            .await
            .map_err(|error| Error::internal("could not connect").with_source(error))?;
        let key = format!(
            "{name}/replaced/{pod}-{operation}.jsonl.gz{}",
            key_suffix(self.config.backup.exact.has_key())
        );
        let encoder = Some(GzEncoder::new(Vec::new(), Compression::default()));
        let mut writer = MemberWriter {
            service: &self.znodes,
            max_mib: self.config.backup.max_mib,
            export: Export::of_member(name.clone(), session),
            encoder,
            znodes: 0,
            bytes: 0,
        };
        let content = stream::try_unfold(&mut writer, |writer| async {
            Ok(writer.next().await?.map(|bytes| (bytes, writer)))
        })
        .boxed();
        self.files()?.put(&key, content).await?;
        let failed = || Error::internal("could not read the file back");
        let content = self
            .files()?
            .open(&key, self.config.backup.exact.has_key())
            .await
            .map_err(|error| failed().with_source(error))?;
        let znodes = count_records(RecordReader::new(content))
            .await
            .map_err(|error| failed().with_source(error))?;
        if znodes != writer.znodes {
            return Err(
                failed().with_source(format!("it has {znodes} of {} znodes", writer.znodes))
            );
        }
        Ok(key)
    }
}

async fn count_records(mut file: RecordReader) -> io::Result<usize> {
    let mut znodes = 0;
    while let Some(records) = file.next().await? {
        znodes += records.len();
    }
    Ok(znodes)
}

struct MemberWriter<'a> {
    service: &'a ZnodeService,
    max_mib: u32,
    export: Export,
    /// `None` after the end of the export.
    encoder: Option<GzEncoder<Vec<u8>>>,
    znodes: usize,
    bytes: u64,
}

impl MemberWriter<'_> {
    async fn next(&mut self) -> io::Result<Option<Bytes>> {
        let Some(mut encoder) = self.encoder.take() else { return Ok(None) };
        let batch = self.export.next_backup_batch(self.service).await.map_err(io::Error::other)?;
        let bytes = match batch {
            None => encoder.finish()?,
            Some(batch) if !batch.denied.is_empty() => {
                return Err(io::Error::other("an ACL hides znodes from Menagerie's credentials"));
            }
            Some(batch) => {
                for record in &batch.records {
                    encoder.write_all(record.to_line().as_bytes())?;
                }
                self.znodes += batch.records.len();
                std::mem::take(self.encoder.insert(encoder).get_mut())
            }
        };
        self.bytes += bytes.len() as u64;
        let max_mib = self.max_mib;
        if self.bytes > u64::from(max_mib) << 20 {
            return Err(io::Error::other(format!(
                "it is larger than {max_mib} MiB (backup.max_mib)"
            )));
        }
        Ok(Some(bytes.into()))
    }
}
