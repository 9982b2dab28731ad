//! Writes a snapshot in the layout that every release loads, whatever its settings: uncompressed,
//! and without the optional endings.

use std::io::{self, Write};

use simd_adler32::Adler32;

use crate::{
    SessionId, Stat, StoredAcl,
    jute::{FORMAT_VERSION, length, push_field},
    snapshot::{END_MARK, MAGIC, OPEN_ACL_ID},
};

/// The number by which a snapshot's znodes refer to an ACL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AclId(i64);

impl AclId {
    /// Stands for [`StoredAcl::open`], which needn't be listed.
    pub const OPEN: Self = Self(OPEN_ACL_ID);
}

/// Takes all ACLs first, then the znodes with parents before their children. Its target should be
/// buffered.
pub struct SnapshotWriter<W> {
    target: W,
    checksum: Adler32,
    /// The record that is being built.
    record: Vec<u8>,
    announced_acls: usize,
    written_acls: usize,
}

impl<W: Write> SnapshotWriter<W> {
    /// Writes the open sessions with their timeouts in milliseconds, and announces the number of
    /// ACLs.
    pub fn new(
        target: W,
        sessions: impl ExactSizeIterator<Item = (SessionId, i32)>,
        acls: usize,
    ) -> io::Result<Self> {
        let database_id = -1_i64;
        let mut record = [
            &MAGIC[..],
            &FORMAT_VERSION.to_be_bytes(),
            &database_id.to_be_bytes(),
            &length(sessions.len()),
        ]
        .concat();
        for (session, timeout_ms) in sessions {
            record.extend(session.0.to_be_bytes());
            record.extend(timeout_ms.to_be_bytes());
        }
        record.extend(length(acls));
        let mut writer = Self {
            target,
            checksum: Adler32::new(),
            record,
            announced_acls: acls,
            written_acls: 0,
        };
        writer.write_record()?;
        Ok(writer)
    }

    pub fn write_acl(&mut self, acl: &StoredAcl) -> io::Result<AclId> {
        self.written_acls += 1;
        let id = self.written_acls as i64;
        self.record.extend(id.to_be_bytes());
        self.record.extend_from_slice(acl.as_bytes());
        self.write_record().map(|()| AclId(id))
    }

    /// Fails unless exactly the announced ACLs were written.
    pub fn write_znode(
        &mut self,
        path: &str,
        data: Option<&[u8]>,
        acl: AclId,
        stat: &Stat,
    ) -> io::Result<()> {
        if self.written_acls != self.announced_acls {
            return Err(io::Error::other(format!(
                "{} of {} ACLs were found",
                self.written_acls, self.announced_acls
            )));
        }
        let stored_path = if path == "/" { "" } else { path };
        push_field(&mut self.record, Some(stored_path.as_bytes()));
        push_field(&mut self.record, data);
        self.record.extend(acl.0.to_be_bytes());
        stat.encode(&mut self.record);
        self.write_record()
    }

    /// Writes the end of the znodes and the checksum, and returns the target.
    pub fn finish(mut self) -> io::Result<W> {
        push_field(&mut self.record, Some(END_MARK.as_bytes()));
        self.write_record()?;
        self.record.extend(u64::from(self.checksum.finish()).to_be_bytes());
        push_field(&mut self.record, Some(END_MARK.as_bytes()));
        self.write_record().map(|()| self.target)
    }

    fn write_record(&mut self) -> io::Result<()> {
        self.checksum.write(&self.record);
        self.target.write_all(&self.record)?;
        self.record.clear();
        Ok(())
    }
}
