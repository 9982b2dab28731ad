//! A znode as ZooKeeper stores it.

use std::io::BufRead;

use menagerie_model::Zxid;

use crate::{Error, StoredAcl, jute::Decoder};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SessionId(pub u64);

/// A znode. By default `D` is its data, with `None` for null, which some applications tell from
/// empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Znode<D = Option<Vec<u8>>, A = StoredAcl> {
    pub data: D,
    /// `None` if the ACL first appeared while the snapshot was written, which lists all ACLs at its
    /// start. The log has it.
    pub acl: Option<A>,
    pub stat: Stat,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Stat {
    pub czxid: Zxid,
    pub mzxid: Zxid,
    pub pzxid: Zxid,
    pub ctime_ms: i64,
    pub mtime_ms: i64,
    pub version: i32,
    /// The number of the next sequential child. Clients see twice this, minus the number of
    /// children, as `cversion`.
    pub created_children: i32,
    pub aversion: i32,
    pub lifetime: Lifetime,
}

impl Stat {
    pub(crate) const fn created(zxid: Zxid, time_ms: i64, lifetime: Lifetime) -> Self {
        Self {
            czxid: zxid,
            mzxid: zxid,
            pzxid: zxid,
            ctime_ms: time_ms,
            mtime_ms: time_ms,
            version: 0,
            created_children: 0,
            aversion: 0,
            lifetime,
        }
    }

    pub(crate) fn decode<R: BufRead>(decoder: &mut Decoder<R>) -> Result<Self, Error> {
        Ok(Self {
            czxid: decoder.zxid()?,
            mzxid: decoder.zxid()?,
            ctime_ms: decoder.i64()?,
            mtime_ms: decoder.i64()?,
            version: decoder.i32()?,
            created_children: decoder.i32()?,
            aversion: decoder.i32()?,
            lifetime: Lifetime::from_owner(decoder.u64()?),
            pzxid: decoder.zxid()?,
        })
    }

    pub(crate) fn encode(&self, record: &mut Vec<u8>) {
        record.extend(self.czxid.0.to_be_bytes());
        record.extend(self.mzxid.0.to_be_bytes());
        record.extend(self.ctime_ms.to_be_bytes());
        record.extend(self.mtime_ms.to_be_bytes());
        record.extend(self.version.to_be_bytes());
        record.extend(self.created_children.to_be_bytes());
        record.extend(self.aversion.to_be_bytes());
        record.extend(self.lifetime.to_owner().to_be_bytes());
        record.extend(self.pzxid.0.to_be_bytes());
    }
}

/// Returns a path's parent. The root is its own.
pub fn parent_of(path: &str) -> &str {
    path.rsplit_once('/')
        .map(|(parent, _)| parent)
        .filter(|parent| !parent.is_empty())
        .unwrap_or("/")
}

/// The condition under which ZooKeeper deletes a znode by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Lifetime {
    Persistent,
    Ephemeral(SessionId),
    Container,
    Ttl { ms: u64 },
}

const CONTAINER_OWNER: u64 = 1 << 63;
/// The upper 24 bits of a TTL znode's owner. They could also start a session of server 255, an ID
/// that TTLs rule out.
const TTL_OWNER: u64 = 0xff << 56;
const TTL_MASK: u64 = (1 << 40) - 1;

impl Lifetime {
    /// Decodes the stat's `ephemeralOwner`.
    pub const fn from_owner(owner: u64) -> Self {
        match owner {
            0 => Self::Persistent,
            CONTAINER_OWNER => Self::Container,
            _ if owner & !TTL_MASK == TTL_OWNER => Self::Ttl { ms: owner & TTL_MASK },
            _ => Self::Ephemeral(SessionId(owner)),
        }
    }

    pub const fn to_owner(self) -> u64 {
        match self {
            Self::Persistent => 0,
            Self::Ephemeral(SessionId(owner)) => owner,
            Self::Container => CONTAINER_OWNER,
            Self::Ttl { ms } => TTL_OWNER | ms,
        }
    }
}
