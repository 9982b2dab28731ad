//! The form for changing a znode, and its conversion to a `ZnodeChange`.

use serde::{Deserialize, Serialize};

use super::{MAX_ZNODES, MOST_BYTES, QuotaLimit, QuotaLimits, Seen, ZnodeChange, ZnodeDeed, ZnodeFault, ZnodeMode, parse_acl};
use crate::{
    Zxid,
    action::create::{Field, FieldFault},
    kubernetes::quantity::Quantity,
    znode::{Acl, ZnodePath},
};

/// The format in which the user enters data.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Written {
    /// Text, stored verbatim.
    #[default]
    Text,
    /// Text that must be valid JSON.
    Json,
    /// Pairs of hexadecimal digits.
    Hex,
    /// Null if the input is empty, and text otherwise.
    Null,
}

impl Written {
    pub const ALL: [Written; 4] = [Written::Text, Written::Json, Written::Hex, Written::Null];

    /// Returns the value used in forms.
    pub const fn key(self) -> &'static str {
        match self {
            Written::Text => "text",
            Written::Json => "json",
            Written::Hex => "hex",
            Written::Null => "null",
        }
    }

    /// Converts the input to the bytes to store.
    pub fn read(self, text: &str) -> Result<Vec<u8>, ZnodeFault> {
        match self {
            Written::Text | Written::Null => Ok(text.as_bytes().to_vec()),
            Written::Json => match serde_json::from_str::<serde::de::IgnoredAny>(text) {
                Ok(_) => Ok(text.as_bytes().to_vec()),
                Err(error) => Err(ZnodeFault::Json { line: error.line() as u32, column: error.column() as u32 }),
            },
            Written::Hex => hex(text).ok_or(ZnodeFault::Hex),
        }
    }
}

/// The raw form input. Invalid values are rejected on conversion, with the field that holds them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct ZnodeForm {
    /// The znode, or the parent of a new one.
    pub path: String,
    /// The name of a new znode.
    pub name: String,
    /// The [`ZnodeMode`] of a new znode.
    pub mode: String,
    /// The TTL of a new znode in seconds. Empty for none.
    pub ttl: String,
    pub data: String,
    /// The [`InputFormat`] of `data`.
    pub written: String,
    /// The data when editing began, used to show concurrent changes.
    pub was: String,
    /// `crlf` if the znode has CRLF line endings. The input can't show that, because browsers always submit CRLF.
    pub lines: String,
    /// ACL entries, one per line, such as `world:anyone:cdrwa`.
    pub acl: String,
    /// [`QuotaLimit::Znodes`]. Empty means no limit, as for the other quota fields.
    pub znodes: String,
    /// [`QuotaLimit::Bytes`]. Accepts quantities such as `10M`.
    pub bytes: String,
    /// [`QuotaLimit::HardBytes`].
    #[serde(rename = "hardBytes")]
    pub hard_bytes: String,
    /// [`QuotaLimit::HardZnodes`].
    #[serde(rename = "hardZnodes")]
    pub hard_znodes: String,
    /// The version that was read.
    pub version: String,
    /// The `czxid` that was read, like `0x100000002`.
    pub czxid: String,
    /// The highest `czxid` that was seen in the subtree.
    pub newest: String,
    /// The destination of a copy or a move.
    pub to: String,
    /// `yes` to include the subtree.
    pub below: String,
    /// The maximum number of children to delete.
    pub batch: String,
    /// The number of znodes that were seen in the subtree.
    pub count: String,
    /// `yes` if an ACL may lock Menagerie out.
    pub lockout: String,
    /// `yes` if the page promised an undo.
    pub undoable: String,
    /// The znode's name, typed to confirm a change to a znode that a session or an operator owns.
    pub typed: String,
    /// The user's reason for the change.
    pub reason: String,
}

type Wrong = (Field, FieldFault);

impl ZnodeForm {
    /// The value of `format` if the data is too large to show.
    pub const FILE_ONLY: &str = "file";

    /// Returns whether only a file can replace the data.
    pub fn needs_file(&self) -> bool {
        self.written == Self::FILE_ONLY
    }

    /// Validates the form and converts it to a change. An uploaded `file` takes the place of `data`.
    pub fn change(&self, deed: ZnodeDeed, file: Option<Vec<u8>>) -> Result<ZnodeChange, Wrong> {
        let path = path(Field::Path, &self.path)?;
        Ok(match deed {
            ZnodeDeed::Create => {
                if self.name.is_empty() {
                    return Err((Field::Name, FieldFault::Missing));
                }
                let mode = ZnodeMode::from_key(or(&self.mode, "persistent"));
                ZnodeChange::Create {
                    path: self::path(Field::Name, path.child(&self.name).as_str())?,
                    data: self.data(file)?,
                    acl: if self.acl.trim().is_empty() { None } else { Some(self.acl()?) },
                    mode: mode.ok_or_else(|| (Field::Mode, FieldFault::NotOffered { value: self.mode.clone() }))?,
                    ttl_s: if self.ttl.trim().is_empty() { None } else { Some(number(Field::Ttl, &self.ttl)?) },
                }
            }
            ZnodeDeed::Write => ZnodeChange::Write { path, data: self.data(file)?, version: number(Field::Version, &self.version)? },
            ZnodeDeed::Acl => {
                ZnodeChange::Acl { path, acl: self.acl()?, version: number(Field::Version, &self.version)?, below: self.below()? }
            }
            ZnodeDeed::Quota => ZnodeChange::Quota { path, limits: self.limits()?, version: self.version()? },
            ZnodeDeed::Copy => ZnodeChange::Copy { path, to: self::path(Field::To, &self.to)? },
            ZnodeDeed::Move => ZnodeChange::Move { path, to: self::path(Field::To, &self.to)? },
            ZnodeDeed::Clear => match number(Field::Batch, &self.batch)? {
                limit @ 1..=MAX_ZNODES => ZnodeChange::Clear { path, limit },
                _ => return Err((Field::Batch, FieldFault::Znode(ZnodeFault::BatchSize))),
            },
            ZnodeDeed::Delete => ZnodeChange::Delete { path, version: self.version()?, below: self.below()? },
        })
    }

    /// Returns the `czxid`s that were read before the change was requested.
    pub fn seen(&self) -> Result<Seen, Wrong> {
        Ok(Seen { czxid: zxid(&self.czxid)?, newest: zxid(&self.newest)? })
    }

    /// Converts `text` to the znode's line endings.
    pub fn lines_of(&self, text: &str) -> String {
        let plain = text.replace("\r\n", "\n");
        if self.lines == "crlf" { plain.replace('\n', "\r\n") } else { plain }
    }

    pub fn written(&self) -> Written {
        Written::ALL.into_iter().find(|written| written.key() == self.written).unwrap_or_default()
    }

    fn data(&self, file: Option<Vec<u8>>) -> Result<Option<Vec<u8>>, Wrong> {
        let wrong = |fault| (Field::Data, FieldFault::Znode(fault));
        let bytes = match file {
            Some(bytes) => bytes,
            None if self.needs_file() => return Err((Field::Data, FieldFault::Missing)),
            None if self.written() == Written::Null && self.data.is_empty() => return Ok(None),
            None => self.written().read(&self.lines_of(&self.data)).map_err(wrong)?,
        };
        let most = MOST_BYTES as u64;
        if bytes.len() > MOST_BYTES { Err(wrong(ZnodeFault::TooLong { bytes: bytes.len() as u64, most })) } else { Ok(Some(bytes)) }
    }

    fn acl(&self) -> Result<Vec<Acl>, Wrong> {
        let acl = parse_acl(&self.acl).map_err(|fault| (Field::Acl, FieldFault::Znode(fault)))?;
        if acl.is_empty() { Err((Field::Acl, FieldFault::Missing)) } else { Ok(acl) }
    }

    /// Returns the input for a quota limit.
    pub fn limit(&self, limit: QuotaLimit) -> &str {
        match limit {
            QuotaLimit::Znodes => &self.znodes,
            QuotaLimit::Bytes => &self.bytes,
            QuotaLimit::HardBytes => &self.hard_bytes,
            QuotaLimit::HardZnodes => &self.hard_znodes,
        }
    }

    fn limits(&self) -> Result<QuotaLimits, Wrong> {
        let typed = QuotaLimit::ALL.into_iter().map(|limit| (limit, self.limit(limit).trim())).filter(|(_, typed)| !typed.is_empty());
        let read = |(limit, typed): (QuotaLimit, &str)| {
            let field = Field::Quota(limit);
            if !limit.is_of_bytes() {
                // Servers before 3.7 fail on a count that doesn't fit into an `i32`.
                let znodes = u64::try_from(number::<i32>(field, typed)?);
                return znodes.map(|znodes| (limit, znodes)).map_err(|_| (field, FieldFault::NotANumber { value: typed.to_owned() }));
            }
            let bytes = Quantity::parse(typed).map(Quantity::units).filter(|bytes| i64::try_from(*bytes).is_ok());
            bytes.map(|bytes| (limit, bytes)).ok_or_else(|| (field, FieldFault::NotAQuantity { value: typed.chars().take(200).collect() }))
        };
        typed.map(read).collect()
    }

    fn version(&self) -> Result<Option<i32>, Wrong> {
        if self.version.trim().is_empty() { Ok(None) } else { number(Field::Version, &self.version).map(Some) }
    }

    fn below(&self) -> Result<Option<u64>, Wrong> {
        if self.below == "yes" { number(Field::Members, &self.count).map(Some) } else { Ok(None) }
    }
}

fn path(field: Field, text: &str) -> Result<ZnodePath, Wrong> {
    ZnodePath::parse_input(or(text, "/")).map_err(|fault| (field, FieldFault::Znode(ZnodeFault::Path(fault))))
}

fn number<N: std::str::FromStr>(field: Field, text: &str) -> Result<N, Wrong> {
    text.trim().parse().map_err(|_| (field, FieldFault::NotANumber { value: text.chars().take(200).collect() }))
}

fn zxid(text: &str) -> Result<Option<Zxid>, Wrong> {
    if text.is_empty() {
        return Ok(None);
    }
    Zxid::parse_hex(text).map(Some).ok_or_else(|| (Field::Czxid, FieldFault::NotANumber { value: text.chars().take(200).collect() }))
}

const fn or<'a>(text: &'a str, otherwise: &'a str) -> &'a str {
    if text.is_empty() { otherwise } else { text }
}

fn hex(text: &str) -> Option<Vec<u8>> {
    let digits: Option<Vec<u8>> = text.chars().filter(|c| !c.is_whitespace()).map(|c| c.to_digit(16).map(|digit| digit as u8)).collect();
    let digits = digits.filter(|digits| digits.len().is_multiple_of(2))?;
    Some(digits.chunks(2).map(|pair| pair[0] << 4 | pair[1]).collect())
}

#[cfg(test)]
mod tests;
