//! Streams a snapshot: a header, the sessions, the ACLs, the znodes with parents first, and up to
//! three checksummed endings.

use std::io::{BufRead, Read};

use menagerie_model::Zxid;

use crate::{
    Error, ErrorKind, RetainedAcl, SessionId, Stat, StoredAcl, Znode, compression, jute::Decoder,
    transaction::DIGEST_VERSION,
};

pub const MAGIC: [u8; 4] = *b"ZKSN";
/// The ID of `world:anyone:cdrwa`, which isn't listed.
pub const OPEN_ACL_ID: i64 = -1;
/// The root's path is written as empty, so this one is free to end the znodes and each checksum.
pub const END_MARK: &str = "/";
const DEFAULT_MAX_ACL_BYTES: usize = 256 << 20;

/// A path with its znode.
type Entry<A> = (String, Znode<Option<Vec<u8>>, A>);

/// An iterator over the paths and znodes of a snapshot. It holds the sessions, the distinct ACLs
/// and one znode.
///
/// The checksum comes last, so no item is verified until the iterator has ended. It also ends after
/// an error.
///
/// A snapshot is written while clients write, so it isn't the state of one moment: see
/// [`Self::newest_zxid`].
pub struct SnapshotReader<'a, A = StoredAcl> {
    decoder: Decoder<Box<dyn BufRead + 'a>>,
    sessions: Vec<(SessionId, i32)>,
    /// Sorted by ID.
    acls: Vec<(i64, A)>,
    newest_zxid: Zxid,
    digest: Option<(Zxid, u64)>,
    /// Whether an ending has said at which transaction the server finished it.
    has_last_zxid: bool,
    has_ended: bool,
}

impl<'a> SnapshotReader<'a> {
    /// Reads up to the first znode. The source may be plain, gzip or snappy, and needn't be
    /// buffered.
    pub fn new(source: impl Read + 'a) -> Result<Self, Error> {
        Self::with_acls(source, DEFAULT_MAX_ACL_BYTES, |_| {})
    }
}

impl<'a, A: RetainedAcl> SnapshotReader<'a, A> {
    /// Works like [`SnapshotReader::new`], but shows each listed ACL to `inspect`, and keeps only
    /// an `A` of it, in up to `max_bytes`.
    pub fn with_acls(
        source: impl Read + 'a,
        max_bytes: usize,
        mut inspect: impl FnMut(&StoredAcl),
    ) -> Result<Self, Error> {
        let mut decoder = Decoder::with_checksum(
            compression::unpack(source).map_err(|error| ErrorKind::from(error).at(0))?,
        );
        decoder.header(MAGIC)?;
        let sessions = decoder.list(|session| Ok((SessionId(session.u64()?), session.i32()?)))?;
        let mut acls = vec![(OPEN_ACL_ID, A::new(StoredAcl::open()))];
        let mut bytes = 0;
        for _ in 0..decoder.length()?.unwrap_or(0) {
            let id = decoder.i64()?;
            let acl = StoredAcl::decode(&mut decoder)?;
            inspect(&acl);
            let acl = A::new(acl);
            bytes += size_of::<(i64, A)>() + acl.heap_bytes();
            if bytes > max_bytes {
                return Err(ErrorKind::TooManyAcls(max_bytes >> 20).at(decoder.offset));
            }
            acls.push((id, acl));
        }
        acls.sort_unstable_by_key(|(id, _)| *id);
        Ok(Self {
            decoder,
            sessions,
            acls,
            newest_zxid: Zxid(0),
            digest: None,
            has_last_zxid: false,
            has_ended: false,
        })
    }

    /// Returns the open sessions, with their timeouts in milliseconds.
    pub fn sessions(&self) -> &[(SessionId, i32)] {
        &self.sessions
    }

    /// Returns the newest transaction that left a trace in what was read so far. The logs must be
    /// replayed at least up to it.
    pub const fn newest_zxid(&self) -> Zxid {
        self.newest_zxid
    }

    /// Returns whether the snapshot is known to have nothing after [`Self::newest_zxid`], once the
    /// iterator has ended. A delete may leave no trace, so that takes a digest or ZooKeeper 3.9,
    /// unless the tree is new.
    pub const fn is_end_known(&self) -> bool {
        self.has_last_zxid || self.newest_zxid.0 == 0
    }

    /// Returns the server's digest of its tree after a transaction, once the iterator has ended.
    /// `None` if digests are off.
    pub const fn digest(&self) -> Option<(Zxid, u64)> {
        self.digest
    }

    fn read_znode(&mut self) -> Result<Option<Entry<A>>, Error> {
        let decoder = &mut self.decoder;
        let start = decoder.offset;
        let path = match decoder.string()? {
            path if path == END_MARK => return self.read_endings().map(|()| None),
            path if path.is_empty() => "/".to_owned(),
            path if path.starts_with('/') => path,
            _ => return Err(ErrorKind::Invalid("path").at(start)),
        };
        let data = decoder.bytes()?;
        let acl_id = decoder.i64()?;
        let acl = self
            .acls
            .binary_search_by_key(&acl_id, |(id, _)| *id)
            .ok()
            .map(|index| self.acls[index].1.clone());
        let stat = Stat::decode(decoder)?;
        // A server stamps this one with the version in its dynamic configuration file, which can
        // outlive its data.
        if path != "/zookeeper/config" {
            self.newest_zxid = self.newest_zxid.max(stat.mzxid).max(stat.pzxid);
        }
        Ok(Some((path, Znode { data, acl, stat })))
    }

    /// Reads the checksum of the znodes. The tree's digest and, from 3.9 on, the last zxid may
    /// follow. Both begin with a zxid, and end with another checksum.
    fn read_endings(&mut self) -> Result<(), Error> {
        self.read_checksum()?;
        for _ in 0..2 {
            if self.decoder.is_at_end()? {
                break;
            }
            let zxid = self.decoder.zxid()?;
            self.newest_zxid = self.newest_zxid.max(zxid);
            self.has_last_zxid = true;
            let start = self.decoder.offset;
            let expected = self.decoder.checksum();
            // This is the digest's version, or the upper half of a checksum, which is zero.
            let version = self.decoder.i32()?;
            if version == 0 {
                let actual = u32::from_be_bytes(self.decoder.array()?);
                self.end_checksum(start, Some(u64::from(actual)) == expected)?;
            } else {
                let digest = self.decoder.u64()?;
                // A server that has processed nothing since its start writes zeros.
                self.digest = (version == DIGEST_VERSION && zxid.0 > 0).then_some((zxid, digest));
                self.read_checksum()?;
            }
        }
        if self.decoder.is_at_end()? {
            Ok(())
        } else {
            Err(ErrorKind::Invalid("data after the end").at(self.decoder.offset))
        }
    }

    fn read_checksum(&mut self) -> Result<(), Error> {
        let start = self.decoder.offset;
        let expected = self.decoder.checksum();
        let actual = self.decoder.u64()?;
        self.end_checksum(start, Some(actual) == expected)
    }

    fn end_checksum(&mut self, start: u64, matches: bool) -> Result<(), Error> {
        if !matches {
            return Err(ErrorKind::Checksum.at(start));
        }
        let mark = self.decoder.offset;
        if self.decoder.string()? == END_MARK {
            Ok(())
        } else {
            Err(ErrorKind::Invalid("end mark").at(mark))
        }
    }
}

impl<A: RetainedAcl> Iterator for SnapshotReader<'_, A> {
    type Item = Result<Entry<A>, Error>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.has_ended {
            return None;
        }
        let item = self.read_znode().transpose();
        self.has_ended = !matches!(item, Some(Ok(_)));
        item
    }
}
