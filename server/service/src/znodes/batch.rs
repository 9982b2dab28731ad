//! Reads znodes for export, one batch at a time. Skips those that can't be restored: ephemeral
//! znodes and ZooKeeper's own.

use std::{borrow::Cow, time::Duration};

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::{
    tenants::thaw_acl,
    znodes::change::ZnodeInputError,
    znodes::{Acl, ZnodePath, cmp_walk_order, versions::kept_version},
};
use menagerie_view::znodes::change::action::ZnodeAction;
use menagerie_zookeeper::{
    decode::as_text,
    session::Session,
    znodes::base64_text,
    znodes::{Counter, ReadError, Step, Walk, WalkEntry},
};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use tokio::time::Instant;

use super::{
    ZnodeAccessError, acl_bytes,
    change::is_forbidden,
    comparer::{Data, Version, Wanted},
    join_acl_reads, mask_digests,
};

/// The limits for one batch.
const MAX_BATCH_ZNODES: usize = 500;
const MAX_BATCH_BYTES: usize = 1 << 20;
const MAX_ACL_BYTES: usize = 4 << 20;
/// Ends a batch early, because each level of a deep tree takes two round trips.
const MAX_BATCH_TIME: Duration = Duration::from_secs(5);

/// The ACL of an imported znode that names none.
const OPEN_ACL: &str = "world:anyone:cdrwa";

/// An exported znode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    pub path: ZnodePath,
    /// `None` for null.
    #[serde(with = "base64_text")]
    pub data: Option<Vec<u8>>,
    /// Whether empty data may have been null: older exports, and those of other tools, don't say.
    pub may_be_null: bool,
    /// Whether the record is included only as a parent, so that an existing znode keeps its data.
    pub keeps_data: bool,
    pub acl: Vec<Acl>,
    /// The number of the next sequential child, or 0 if unknown.
    pub sequence: u32,
    /// Known only if an application depends on it.
    pub version: Option<i32>,
}

impl Record {
    /// Builds a record from the fields of a line. `null` counts only if there are no bytes.
    pub fn new(path: ZnodePath, bytes: Vec<u8>, null: Option<bool>, acl: Vec<Acl>) -> Self {
        let may_be_null = bytes.is_empty() && null.is_none();
        let is_null = bytes.is_empty() && null == Some(true);
        Self {
            path,
            data: (!is_null).then_some(bytes),
            may_be_null,
            keeps_data: false,
            acl,
            sequence: 0,
            version: None,
        }
    }

    /// Converts a znode of an imported file, which its reader has checked.
    pub(super) fn from_imported(mut znode: Value) -> Result<Self, ZnodeInputError> {
        let path = ZnodePath::parse_imported(znode["path"].as_str().unwrap_or_default())
            .map_err(ZnodeInputError::Path)?;
        let bytes = match (znode.get_mut("text").map(Value::take), znode["base64"].as_str()) {
            (_, Some(base64)) => {
                let decoded = STANDARD.decode(base64.split_ascii_whitespace().collect::<String>());
                Some(decoded.map_err(|_| ZnodeInputError::Base64)?)
            }
            (Some(Value::String(text)), None) => Some(text.into_bytes()),
            _ => None,
        };
        let entries = znode["acl"].as_array().filter(|entries| !entries.is_empty());
        let entries: Vec<&str> = entries
            .map_or(vec![OPEN_ACL], |entries| entries.iter().filter_map(Value::as_str).collect());
        let parse = |entry: &str| entry.parse().map_err(|_| ZnodeInputError::bad_acl_entry(entry));
        let acl = entries.into_iter().map(parse).collect::<Result<_, _>>()?;
        let null = znode["null"].as_bool();
        Ok(Self {
            sequence: u32::deserialize(&znode["sequence"]).unwrap_or(0),
            version: Option::deserialize(&znode["version"]).unwrap_or(None),
            // A record that names no data must not empty a znode that exists.
            keeps_data: znode["keepData"] == true || (bytes.is_none() && null.is_none()),
            ..Self::new(path, bytes.unwrap_or_default(), null, acl)
        })
    }

    /// Returns the memory that its path, data and ACL take.
    pub fn size(&self) -> usize {
        self.path.as_str().len() + self.bytes().len() + acl_bytes(&self.acl)
    }

    /// Returns the data, treating null as empty.
    pub fn bytes(&self) -> &[u8] {
        self.data.as_deref().unwrap_or_default()
    }

    /// Returns whether the ACL has masked digests, which means that the znode can't be recreated as
    /// it was.
    pub fn has_hidden_digests(&self) -> bool {
        self.acl.iter().any(Acl::is_masked)
    }

    /// Returns the znode's sequence counter, unless that is 0.
    pub fn counter(&self) -> Option<Counter> {
        (self.sequence > 0).then(|| Counter { parent: self.path.clone(), next: self.sequence })
    }

    /// Returns what an existing znode should be. That keeps its own ACL.
    pub(super) fn as_wanted(&self) -> Wanted<'_> {
        let counter = Wanted { sequence: self.sequence, ..Wanted::default() };
        if self.keeps_data {
            return counter;
        }
        let data = self.data.as_deref();
        Wanted {
            data: if self.may_be_null { Data::OrNull(data) } else { Data::Exactly(data) },
            version: self.version.map_or(Version::Any, Version::AtLeast),
            ..counter
        }
    }

    /// Serialises the record as a JSON line. Readable data is written as text, other data as
    /// base64.
    pub fn to_line(&self) -> String {
        self.to_marked_line(false, false)
    }

    fn to_marked_line(&self, first: bool, last: bool) -> String {
        // An escaped control character takes six bytes, so a megabyte of them would be more than an
        // import accepts.
        let text = as_text(self.bytes());
        let base64 = text.is_none().then(|| STANDARD.encode(self.bytes()));
        let is_known_empty = self.bytes().is_empty() && !self.may_be_null;
        let line = Line {
            path: self.path.as_str().into(),
            text: text.map(Cow::from),
            base64,
            null: is_known_empty.then_some(self.data.is_none()),
            sequence: (self.sequence > 0).then_some(self.sequence),
            version: self.version,
            acl: self.acl.iter().map(ToString::to_string).collect(),
            first: first.then_some(true),
            last: last.then_some(true),
        };
        serde_json::to_string(&line).unwrap_or_default() + "\n"
    }

    /// Parses a line written by `to_line`. Returns `None` if it is corrupt.
    pub fn from_line(line: &[u8]) -> Option<Self> {
        let Line { path, text, base64, null, acl, sequence, version, .. } =
            serde_json::from_slice(line).ok()?;
        let data = match text {
            Some(text) => text.into_owned().into_bytes(),
            None => STANDARD.decode(base64?).ok()?,
        };
        let acl = acl.iter().map(|entry| entry.parse().ok()).collect::<Option<_>>()?;
        Some(Self {
            sequence: sequence.unwrap_or(0),
            version,
            ..Self::new(ZnodePath::parse(&path).ok()?, data, null, acl)
        })
    }
}

#[derive(Serialize, Deserialize)]
struct Line<'a> {
    path: Cow<'a, str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<Cow<'a, str>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    base64: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    null: Option<bool>,
    acl: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    sequence: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    version: Option<i32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    first: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    last: Option<bool>,
}

/// Turns records into the lines of an export. The first and the last are marked, so that a reader
/// notices when the end is missing.
#[derive(Default)]
pub struct ExportLines {
    /// Whether the first line is written, here or in the response that this one continues.
    has_begun: bool,
    /// Waits until it is known whether it is the last.
    held: Option<Record>,
}

impl ExportLines {
    pub(super) const fn new(is_resumed: bool) -> Self {
        Self { has_begun: is_resumed, held: None }
    }

    /// Takes a record, and returns the line of the one before.
    pub fn push(&mut self, record: Record) -> Option<String> {
        self.held.replace(record).map(|previous| self.write(&previous, false))
    }

    /// Returns the last line, once.
    pub fn finish(&mut self) -> Option<String> {
        self.held.take().map(|last| self.write(&last, true))
    }

    fn write(&mut self, record: &Record, is_last: bool) -> String {
        let is_first = !self.has_begun;
        self.has_begun = true;
        record.to_marked_line(is_first, is_last)
    }
}

/// A batch of exported znodes.
#[derive(Debug, Default)]
pub struct Batch {
    pub records: Vec<Record>,
    /// The paths to which an ACL denied access.
    pub denied: Vec<ZnodePath>,
    /// The path to resume after, or `None` at the end.
    pub next: Option<ZnodePath>,
    /// Whether large ACLs ended the batch early. The walk is then past `next`, and must be resumed
    /// from there.
    pub is_truncated: bool,
}

/// Reads the next batch, masking the digests that `is_hidden` selects.
pub(super) async fn read_batch(
    session: &Session,
    walk: &mut Walk,
    is_hidden: &impl Fn(&Acl) -> bool,
) -> Result<Batch, ZnodeAccessError> {
    let mut znodes = Vec::new();
    let mut bytes = 0;
    let mut batch = Batch::default();
    let deadline = Instant::now() + MAX_BATCH_TIME;
    batch.denied.extend(walk.denied_ancestor.take());
    while let Some(step) = walk.next(session).await? {
        match step {
            Step::Denied(path) if is_forbidden(ZnodeAction::Write, &path) => {}
            Step::Denied(path) => {
                bytes += path.as_str().len();
                batch.denied.push(path.clone());
                if batch.denied.len() >= MAX_BATCH_ZNODES || bytes >= MAX_BATCH_BYTES {
                    batch.next = Some(path);
                    break;
                }
            }
            Step::Found(znode)
                if znode.stat.is_ephemeral() || is_forbidden(ZnodeAction::Write, &znode.path) => {}
            Step::Found(znode) => {
                let path = znode.path.clone();
                bytes += path.as_str().len() + znode.bytes().len();
                let has_children = znode.stat.num_children > 0;
                znodes.push(znode);
                if znodes.len() >= MAX_BATCH_ZNODES
                    || bytes >= MAX_BATCH_BYTES
                    || Instant::now() >= deadline
                {
                    if has_children {
                        // Its counter must be read after its children were listed.
                        walk.read_ahead(session).await?;
                    }
                    batch.next = Some(path);
                    break;
                }
            }
        }
    }
    let znode_count = znodes.len();
    let requests: Vec<_> =
        znodes.into_iter().map(|znode| read_record(session, znode, is_hidden)).collect();
    let records = join_acl_reads(requests, MAX_ACL_BYTES, |record| {
        record.as_ref().map_or(0, |record| acl_bytes(&record.acl))
    })
    .await?;
    batch.is_truncated = records.len() < znode_count;
    batch.records = records.into_iter().flatten().collect();
    if batch.is_truncated
        && let Some(last) = batch.records.last()
    {
        batch.denied.retain(|denied| cmp_walk_order(denied.as_str(), last.path.as_str()).is_lt());
        batch.next = Some(last.path.clone());
    }
    Ok(batch)
}

/// Returns `None` if the znode was deleted after the walk found it.
async fn read_record(
    session: &Session,
    znode: WalkEntry,
    is_hidden: &impl Fn(&Acl) -> bool,
) -> Result<Option<Record>, ZnodeAccessError> {
    // This is read after the children were listed, so the counter is higher than every child's
    // number.
    let (acl, stat) = match session.acl_in_bulk(&znode.path).await {
        Err(ReadError::NoNode) => return Ok(None),
        acl => acl?,
    };
    // A tenant is saved while its chroot is frozen.
    let acl = if session.has_chroot() { thaw_acl(acl) } else { acl };
    let acl = mask_digests(acl, is_hidden);
    let version = kept_version(&znode.path, znode.data.as_deref(), znode.stat.version);
    Ok(Some(Record {
        path: znode.path,
        data: znode.data,
        may_be_null: false,
        keeps_data: false,
        acl,
        sequence: stat.next_sequence(),
        version,
    }))
}
