//! Decodes one record of a transaction log.

use menagerie_model::Zxid;

use crate::{Error, ErrorKind, Lifetime, SessionId, StoredAcl, jute::Decoder};

/// Operation codes of `ZooDefs.OpCode`.
const CREATE: i32 = 1;
pub const DELETE: i32 = 2;
const SET_DATA: i32 = 5;
const SET_ACL: i32 = 7;
const CHECK: i32 = 13;
const MULTI: i32 = 14;
const CREATE_WITH_STAT: i32 = 15;
const RECONFIG: i32 = 16;
const CREATE_CONTAINER: i32 = 19;
const DELETE_CONTAINER: i32 = 20;
const CREATE_TTL: i32 = 21;
const CREATE_SESSION: i32 = -10;
pub const CLOSE_SESSION: i32 = -11;
const ERROR: i32 = -1;

/// The only version of the digest that any release has written.
pub const DIGEST_VERSION: i32 = 2;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    pub zxid: Zxid,
    /// The leader's clock.
    pub time_ms: i64,
    /// The client's session, or 0 if the server deleted a container or TTL znode.
    pub session: SessionId,
    /// The request's number in that session.
    pub cxid: i32,
    /// One change, or those of a `multi`. A refused request only has [`Change::Refused`].
    pub changes: Vec<Change>,
    /// The leader's digest of the tree after this transaction, unless digests are off.
    pub tree_digest: Option<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    Create {
        path: String,
        data: Option<Vec<u8>>,
        acl: StoredAcl,
        lifetime: Lifetime,
        /// The parent's [`Stat::created_children`](crate::Stat::created_children) afterwards.
        parent_created_children: i32,
    },
    Delete {
        path: String,
    },
    /// Also a `reconfig`, which sets `/zookeeper/config`.
    SetData {
        path: String,
        data: Option<Vec<u8>>,
        version: i32,
    },
    SetAcl {
        path: String,
        acl: StoredAcl,
        aversion: i32,
    },
    Check {
        path: String,
        version: i32,
    },
    CreateSession {
        timeout_ms: i32,
    },
    CloseSession {
        /// The session's znodes. `None` before 3.6, and without `closeSessionTxn.enabled`.
        ephemerals: Option<Vec<String>>,
    },
    /// The request failed with this code of `KeeperException`, and changed nothing.
    Refused {
        code: i32,
    },
}

type Fields<'a> = Decoder<&'a [u8]>;

impl Transaction {
    /// Returns the tree's digest, given the one before. Some transactions that leave the tree alone
    /// have none of their own.
    pub fn digest_after(&self, before: Option<u64>) -> Option<u64> {
        let keeps_tree =
            matches!(self.changes[..], [Change::CreateSession { .. } | Change::Refused { .. }]);
        self.tree_digest.or(if keeps_tree { before } else { None })
    }

    /// Decodes a record. The offset of an error is of no use outside of it.
    pub(crate) fn decode(record: &[u8]) -> Result<Self, Error> {
        let mut fields = Decoder::new(record);
        let session = SessionId(fields.u64()?);
        let cxid = fields.i32()?;
        let zxid = fields.zxid()?;
        let time_ms = fields.i64()?;
        let changes = match fields.i32()? {
            MULTI => decode_multi(&mut fields, session)?,
            CLOSE_SESSION => vec![decode_close_session(&mut fields, record)?],
            code => vec![decode_change(&mut fields, code, session)?],
        };
        let tree_digest = if !fields.is_at_end()? && fields.i32()? == DIGEST_VERSION {
            Some(fields.u64()?)
        } else {
            None
        };
        Ok(Self { zxid, time_ms, session, cxid, changes, tree_digest })
    }
}

fn decode_multi(fields: &mut Fields<'_>, session: SessionId) -> Result<Vec<Change>, Error> {
    let mut changes = fields.list(|fields| {
        let code = fields.i32()?;
        decode_change(&mut Decoder::new(&fields.bytes()?.unwrap_or_default()), code, session)
    })?;
    // Even the leader applies the operations of a `multi` from their encoded form.
    for change in &mut changes {
        if let Change::Create { acl, .. } = change {
            *acl = acl.as_reread();
        }
    }
    // The operations before a failed one are logged as if they had succeeded.
    if let Some(first_failure) =
        changes.iter().position(|change| matches!(change, Change::Refused { .. }))
    {
        changes = vec![changes.swap_remove(first_failure)];
    }
    Ok(changes)
}

/// The list and the digest are both optional, and nothing marks which is there. Only a digest alone
/// is 12 bytes that start with its version: a list of two paths is longer.
fn decode_close_session(fields: &mut Fields<'_>, record: &[u8]) -> Result<Change, Error> {
    let rest = &record[fields.offset as usize..];
    let is_only_digest = rest.len() == 12 && rest.starts_with(&DIGEST_VERSION.to_be_bytes());
    let has_list = !rest.is_empty() && !is_only_digest;
    Ok(Change::CloseSession {
        ephemerals: if has_list { Some(fields.list(decode_path)?) } else { None },
    })
}

fn decode_change(fields: &mut Fields<'_>, code: i32, session: SessionId) -> Result<Change, Error> {
    Ok(match code {
        CREATE | CREATE_WITH_STAT | CREATE_CONTAINER | CREATE_TTL => {
            let path = decode_path(fields)?;
            let data = fields.bytes()?;
            let acl = StoredAcl::decode(fields)?;
            let is_ephemeral = matches!(code, CREATE | CREATE_WITH_STAT) && fields.bool()?;
            let parent_created_children = fields.i32()?;
            let lifetime = match code {
                CREATE_CONTAINER => Lifetime::Container,
                CREATE_TTL => Lifetime::Ttl { ms: fields.u64()? },
                _ if is_ephemeral => Lifetime::Ephemeral(session),
                _ => Lifetime::Persistent,
            };
            Change::Create { path, data, acl, lifetime, parent_created_children }
        }
        DELETE | DELETE_CONTAINER => Change::Delete { path: decode_path(fields)? },
        SET_DATA | RECONFIG => Change::SetData {
            path: decode_path(fields)?,
            data: fields.bytes()?,
            version: fields.i32()?,
        },
        SET_ACL => Change::SetAcl {
            path: decode_path(fields)?,
            acl: StoredAcl::decode(fields)?,
            aversion: fields.i32()?,
        },
        CHECK => Change::Check { path: decode_path(fields)?, version: fields.i32()? },
        CREATE_SESSION => Change::CreateSession { timeout_ms: fields.i32()? },
        ERROR => Change::Refused { code: fields.i32()? },
        _ => return Err(ErrorKind::UnknownTransaction(code).at(fields.offset)),
    })
}

fn decode_path(fields: &mut Fields<'_>) -> Result<String, Error> {
    let start = fields.offset;
    Some(fields.string()?)
        .filter(|path| path.starts_with('/'))
        .ok_or(ErrorKind::Invalid("path").at(start))
}
