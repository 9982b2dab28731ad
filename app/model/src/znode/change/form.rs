//! What is typed to change a znode, and the change that it means.

use serde::{Deserialize, Serialize};

use super::{MAX_ZNODES, MOST_BYTES, QuotaLimit, QuotaLimits, Seen, ZnodeChange, ZnodeDeed, ZnodeFault, ZnodeMode, parse_acl};
use crate::{
    Zxid,
    action::create::{Field, FieldFault},
    kubernetes::quantity::Quantity,
    znode::{Acl, ZnodePath},
};

/// How data is typed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Written {
    /// As it stands.
    #[default]
    Text,
    /// The same, if it is JSON.
    Json,
    /// As pairs of hexadecimal digits.
    Hex,
    /// Null if nothing is typed, and text otherwise.
    Null,
}

impl Written {
    /// All of them.
    pub const ALL: [Written; 4] = [Written::Text, Written::Json, Written::Hex, Written::Null];

    /// The word in forms.
    pub const fn key(self) -> &'static str {
        match self {
            Written::Text => "text",
            Written::Json => "json",
            Written::Hex => "hex",
            Written::Null => "null",
        }
    }

    /// The bytes that a text means.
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

/// Everything as it was typed. Junk is refused when it is read, with its field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct ZnodeForm {
    /// The znode; of a new one the parent.
    pub path: String,
    /// The name of a new one.
    pub name: String,
    /// [`ZnodeMode`] of a new one.
    pub mode: String,
    /// Its time to live in seconds; empty for none.
    pub ttl: String,
    /// Data.
    pub data: String,
    /// [`Written`]: how it is typed.
    pub written: String,
    /// The data as it was read first, to tell what others changed.
    pub was: String,
    /// `crlf` where its lines end so: browsers send all of them so.
    pub lines: String,
    /// Entries of an ACL, one a line, like `world:anyone:cdrwa`.
    pub acl: String,
    /// Of a quota: [`QuotaLimit::Znodes`]; empty for none, like the next ones.
    pub znodes: String,
    /// [`QuotaLimit::Bytes`], also as `10M`.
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
    /// The highest `czxid` that was seen below it.
    pub newest: String,
    /// Where a copy goes, or the znode itself.
    pub to: String,
    /// `yes` for everything below it, too.
    pub below: String,
    /// How many children are deleted at most.
    pub batch: String,
    /// How many znodes were seen there.
    pub count: String,
    /// `yes` if an ACL may lock Menagerie out.
    pub lockout: String,
    /// `yes` if the page promised an undo.
    pub undoable: String,
    /// The name, where somebody else keeps the znode.
    pub typed: String,
    /// Why.
    pub reason: String,
}

type Wrong = (Field, FieldFault);

impl ZnodeForm {
    /// The value of `written` if the data is too large to show.
    pub const FILE_ONLY: &str = "file";

    /// Whether only a file can replace the data.
    pub fn needs_file(&self) -> bool {
        self.written == Self::FILE_ONLY
    }

    /// The change that it means, with the bytes of a file where one was sent.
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

    /// Returns what was read before the change was asked for.
    pub fn seen(&self) -> Result<Seen, Wrong> {
        Ok(Seen { czxid: zxid(&self.czxid)?, newest: zxid(&self.newest)? })
    }

    /// The text with the line ends that the znode has.
    pub fn lines_of(&self, text: &str) -> String {
        let plain = text.replace("\r\n", "\n");
        if self.lines == "crlf" { plain.replace('\n', "\r\n") } else { plain }
    }

    /// How its data is typed.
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

    /// What is typed for a limit of a quota.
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
                // Servers before 3.7 read no larger number, and stumble over it.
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
