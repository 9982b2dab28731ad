//! Builds a transaction log in memory.

use menagerie_model::Zxid;

use crate::{
    SessionId,
    jute::{FORMAT_VERSION, length},
    log::{END_MARK, MAGIC},
    transaction::{CLOSE_SESSION, DELETE},
};

/// A log that a server can load. It has no padding, which a server doesn't need, because it never
/// appends to an existing log.
pub struct LogFile {
    /// The name that a server expects, which has the first zxid.
    pub name: String,
    pub first: Zxid,
    pub bytes: Vec<u8>,
}

impl LogFile {
    pub fn new(first: Zxid) -> Self {
        let database_id = 0_u64;
        Self {
            name: format!("log.{:x}", first.0),
            first,
            bytes: [&MAGIC[..], &FORMAT_VERSION.to_be_bytes(), &database_id.to_be_bytes()].concat(),
        }
    }

    /// Appends a transaction, as [`LogReader::record`](crate::LogReader::record) returns it.
    pub fn push(&mut self, record: &[u8]) {
        self.bytes.extend(u64::from(simd_adler32::adler32(&record)).to_be_bytes());
        self.push_field(record);
        self.bytes.push(END_MARK);
    }

    pub fn push_delete(&mut self, zxid: Zxid, time_ms: i64, session: SessionId, path: &str) {
        self.push(
            &[&header(zxid, time_ms, session, DELETE)[..], &length(path.len()), path.as_bytes()]
                .concat(),
        );
    }

    /// Appends the end of a session that has no ephemeral znodes left.
    pub fn push_close_session(&mut self, zxid: Zxid, time_ms: i64, session: SessionId) {
        self.push(&[&header(zxid, time_ms, session, CLOSE_SESSION)[..], &length(0)].concat());
    }

    fn push_field(&mut self, field: &[u8]) {
        self.bytes.extend(length(field.len()));
        self.bytes.extend_from_slice(field);
    }
}

fn header(zxid: Zxid, time_ms: i64, session: SessionId, code: i32) -> Vec<u8> {
    let cxid = 0_i32;
    [
        &session.0.to_be_bytes()[..],
        &cxid.to_be_bytes(),
        &zxid.0.to_be_bytes(),
        &time_ms.to_be_bytes(),
        &code.to_be_bytes(),
    ]
    .concat()
}
