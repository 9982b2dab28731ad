//! The form for changing a znode, and its conversion to a `ZnodeChange`.

use crate::{
    checkbox,
    original::{ListFormat, Original},
};
use menagerie_model::{
    IntoEnumIterator, Timestamp, Zxid,
    form_field::{Field, FieldError},
    kubernetes::quantity::Quantity,
    znodes::{
        Acl, ZnodePath,
        change::{MAX_DATA_BYTES, QuotaLimit, QuotaLimits, ZnodeInputError, ZnodeMode},
    },
};
use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoStaticStr};

use super::{ZnodeChange, acl_text::parse_acl, action::ZnodeAction, summary::ObservedZxids};

/// The format in which the user enters data.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum InputFormat {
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

impl InputFormat {
    /// Converts the input to the bytes to store.
    pub fn decode(self, text: &str) -> Result<Vec<u8>, ZnodeInputError> {
        match self {
            InputFormat::Text | InputFormat::Null => Ok(text.as_bytes().to_vec()),
            InputFormat::Json => match serde_json::from_str::<serde::de::IgnoredAny>(text) {
                Ok(_) => Ok(text.as_bytes().to_vec()),
                Err(error) => Err(ZnodeInputError::Json {
                    line: error.line() as u32,
                    column: error.column() as u32,
                }),
            },
            InputFormat::Hex => decode_hex(text).ok_or(ZnodeInputError::Hex),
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
    #[serde(rename = "written")]
    pub format: String,
    /// The data when editing began, used to show concurrent changes.
    #[serde(rename = "was")]
    pub original: String,
    /// `crlf` if the znode has CRLF line endings. The input can't show that, because browsers
    /// always submit CRLF. Or [`Self::EXACT`].
    #[serde(rename = "lines")]
    pub line_endings: String,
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
    /// Whether to include the subtree.
    #[serde(rename = "below", with = "checkbox")]
    pub recursive: bool,
    /// The maximum number of children to delete. Empty for all.
    #[serde(rename = "batch_size")]
    pub batch: String,
    /// When the page previewed the children, in milliseconds. Their age is judged as of then.
    pub previewed_at: String,
    /// The name after which a batch of children begins.
    pub after: String,
    /// The age of the children to delete, such as `7d`. This and the next four fields make up a
    /// [`ClearFilter`](super::clear::ClearFilter).
    pub older_than: String,
    #[serde(with = "checkbox")]
    pub no_children: bool,
    #[serde(with = "checkbox")]
    pub no_data: bool,
    pub name_pattern: String,
    pub keep_newest: String,
    /// The filter that the page has previewed, as given by [`Self::filter_key`].
    pub previewed: String,
    /// Whether the form was submitted only to preview its filter.
    #[serde(with = "checkbox")]
    pub preview: bool,
    /// The number of znodes that were seen in the subtree.
    pub count: String,
    /// Whether an ACL may lock Menagerie out.
    #[serde(with = "checkbox")]
    pub lockout: bool,
    /// Whether the page promised an undo.
    #[serde(with = "checkbox")]
    pub undoable: bool,
    /// Whether the user goes on even if that promise can't be kept.
    #[serde(with = "checkbox")]
    pub without_undo: bool,
    /// The znode's name, typed to confirm a change to a znode that a session or an operator owns.
    #[serde(rename = "typed")]
    pub confirmation: String,
    /// The user's reason for the change.
    pub reason: String,
    /// The local time at which to make the change. Empty for as soon as possible.
    pub start_at: String,
    pub start_zone: String,
    /// The reason to skip a freeze.
    pub emergency: String,
}

pub(super) type InvalidInput = (Field, FieldError);

impl ZnodeForm {
    /// The value of `format` if the data is too large to show.
    pub const FILE_ONLY: &str = "file";

    /// The value of `line_endings` if the text doesn't pass through a text area, so that its line
    /// endings arrive as they are.
    pub const EXACT: &str = "exact";

    pub fn is_exact(&self) -> bool {
        self.line_endings == Self::EXACT
    }

    /// Returns the ACL or the quota that the form begins with, and its version.
    pub fn original_values(&self) -> Original {
        let limits = QuotaLimit::iter().map(|limit| (limit.into_str(), self.limit(limit)));
        Original::new(
            [("version", self.version.as_str()), ("acl", &self.acl)].into_iter().chain(limits),
        )
    }

    /// Applies the edits of an ACL or a quota to the `current` one.
    #[must_use]
    pub fn rebase(self, original: &Original, current: &Self) -> Self {
        let Self { acl, znodes, bytes, hard_znodes, hard_bytes, .. } =
            original.rebase(&self, current, &[("acl", ListFormat::Acl)]);
        Self { acl, znodes, bytes, hard_znodes, hard_bytes, ..self }
    }

    /// Returns whether only a file can replace the data.
    pub fn needs_file(&self) -> bool {
        self.format == Self::FILE_ONLY
    }

    /// Validates the form and converts it to a change. An uploaded `file` takes the place of
    /// `data`.
    pub fn to_change(
        &self,
        action: ZnodeAction,
        file: Option<Vec<u8>>,
    ) -> Result<ZnodeChange, InvalidInput> {
        let path = parse_path(Field::Path, &self.path)?;
        Ok(match action {
            ZnodeAction::Create => {
                if self.name.is_empty() {
                    return Err((Field::Name, FieldError::Missing));
                }
                let mode = or_default(&self.mode, "persistent").parse::<ZnodeMode>().ok();
                ZnodeChange::Create {
                    path: parse_path(Field::Name, path.child(&self.name).as_str())?,
                    data: self.data(file)?,
                    acl: if self.acl.trim().is_empty() { None } else { Some(self.acl()?) },
                    mode: mode.ok_or_else(|| {
                        (Field::Mode, FieldError::NotOffered { value: self.mode.clone() })
                    })?,
                    ttl_s: if self.ttl.trim().is_empty() {
                        None
                    } else {
                        Some(parse_number(Field::Ttl, &self.ttl)?)
                    },
                }
            }
            ZnodeAction::Write => ZnodeChange::Write {
                path,
                data: self.data(file)?,
                version: parse_number(Field::Version, &self.version)?,
            },
            ZnodeAction::Acl => ZnodeChange::Acl {
                path,
                acl: self.acl()?,
                version: parse_number(Field::Version, &self.version)?,
                subtree_count: self.subtree_count()?,
            },
            ZnodeAction::Quota => {
                ZnodeChange::Quota { path, limits: self.limits()?, version: self.version()? }
            }
            ZnodeAction::Copy => ZnodeChange::Copy { path, to: parse_path(Field::To, &self.to)? },
            ZnodeAction::Move => ZnodeChange::Move { path, to: parse_path(Field::To, &self.to)? },
            ZnodeAction::Clear => ZnodeChange::Clear {
                path,
                limit: self.batch_size()?,
                filter: self.clear_filter()?,
                after: self.after.clone(),
                previewed_at: self.previewed_at()?,
            },
            ZnodeAction::Delete => ZnodeChange::Delete {
                path,
                version: self.version()?,
                subtree_count: self.subtree_count()?,
            },
        })
    }

    /// Returns the maximum number of children to delete at once.
    pub fn batch_size(&self) -> Result<u32, InvalidInput> {
        if self.batch.trim().is_empty() {
            return Ok(u32::MAX);
        }
        match parse_number(Field::Batch, &self.batch)? {
            size @ 1.. => Ok(size),
            _ => Err((Field::Batch, FieldError::Znode(ZnodeInputError::BatchSize))),
        }
    }

    fn previewed_at(&self) -> Result<Option<Timestamp>, InvalidInput> {
        if self.previewed_at.is_empty() {
            return Ok(None);
        }
        parse_number::<u64>(Field::OlderThan, &self.previewed_at)
            .map(|ms| Some(Timestamp::from_ms(i64::try_from(ms).unwrap_or(i64::MAX))))
    }

    /// Returns the `czxid`s that were read before the change was requested.
    pub fn observed(&self) -> Result<ObservedZxids, InvalidInput> {
        Ok(ObservedZxids { czxid: parse_zxid(&self.czxid)?, newest: parse_zxid(&self.newest)? })
    }

    /// Converts `text` to the znode's line endings.
    pub fn restore_line_endings(&self, text: &str) -> String {
        if self.is_exact() {
            return text.to_owned();
        }
        let plain = text.replace("\r\n", "\n");
        if self.line_endings == "crlf" { plain.replace('\n', "\r\n") } else { plain }
    }

    pub fn format(&self) -> InputFormat {
        InputFormat::iter().find(|format| format.into_str() == self.format).unwrap_or_default()
    }

    fn data(&self, file: Option<Vec<u8>>) -> Result<Option<Vec<u8>>, InvalidInput> {
        let invalid = |error| (Field::Data, FieldError::Znode(error));
        let bytes = match file {
            Some(bytes) => bytes,
            None if self.needs_file() => return Err((Field::Data, FieldError::Missing)),
            None if !self.format.is_empty() && self.format != self.format().into_str() => {
                return Err((
                    Field::Data,
                    FieldError::NotOffered { value: self.format.chars().take(200).collect() },
                ));
            }
            None if self.format() == InputFormat::Null && self.data.is_empty() => return Ok(None),
            None => {
                self.format().decode(&self.restore_line_endings(&self.data)).map_err(invalid)?
            }
        };
        let max = MAX_DATA_BYTES as u64;
        if bytes.len() > MAX_DATA_BYTES {
            Err(invalid(ZnodeInputError::TooLong { bytes: bytes.len() as u64, max }))
        } else {
            Ok(Some(bytes))
        }
    }

    fn acl(&self) -> Result<Vec<Acl>, InvalidInput> {
        let acl = parse_acl(&self.acl).map_err(|error| (Field::Acl, FieldError::Znode(error)))?;
        if acl.is_empty() { Err((Field::Acl, FieldError::Missing)) } else { Ok(acl) }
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

    fn limits(&self) -> Result<QuotaLimits, InvalidInput> {
        let given = QuotaLimit::iter().filter(|limit| !self.limit(*limit).trim().is_empty());
        given.map(|limit| Ok((limit, parse_limit(limit, self.limit(limit).trim())?))).collect()
    }

    fn version(&self) -> Result<Option<i32>, InvalidInput> {
        if self.version.trim().is_empty() {
            Ok(None)
        } else {
            parse_number(Field::Version, &self.version).map(Some)
        }
    }

    fn subtree_count(&self) -> Result<Option<u64>, InvalidInput> {
        if self.recursive { parse_number(Field::Count, &self.count).map(Some) } else { Ok(None) }
    }
}

fn parse_path(field: Field, text: &str) -> Result<ZnodePath, InvalidInput> {
    ZnodePath::parse_input(or_default(text, "/"))
        .map_err(|error| (field, FieldError::Znode(ZnodeInputError::Path(error))))
}

fn parse_limit(limit: QuotaLimit, input: &str) -> Result<u64, InvalidInput> {
    let field = Field::Quota(limit);
    if limit.is_bytes() {
        let bytes = Quantity::parse(input)
            .map(Quantity::units)
            .filter(|bytes| i64::try_from(*bytes).is_ok());
        return bytes.ok_or_else(|| {
            (field, FieldError::NotAQuantity { value: input.chars().take(200).collect() })
        });
    }
    // Servers before 3.7 fail on a count that doesn't fit into an `i32`.
    let znodes = parse_number::<i32>(field, input)?;
    u64::try_from(znodes).map_err(|_| (field, FieldError::NotANumber { value: input.to_owned() }))
}

pub(super) fn parse_number<N: std::str::FromStr>(
    field: Field,
    text: &str,
) -> Result<N, InvalidInput> {
    text.trim()
        .parse()
        .map_err(|_| (field, FieldError::NotANumber { value: text.chars().take(200).collect() }))
}

fn parse_zxid(text: &str) -> Result<Option<Zxid>, InvalidInput> {
    if text.is_empty() {
        return Ok(None);
    }
    Zxid::parse_hex(text).map(Some).ok_or_else(|| {
        (Field::Czxid, FieldError::NotANumber { value: text.chars().take(200).collect() })
    })
}

const fn or_default<'a>(text: &'a str, default: &'a str) -> &'a str {
    if text.is_empty() { default } else { text }
}

fn decode_hex(text: &str) -> Option<Vec<u8>> {
    let digits: Option<Vec<u8>> = text
        .chars()
        .filter(|c| !c.is_whitespace())
        .map(|c| c.to_digit(16).map(|digit| digit as u8))
        .collect();
    let digits = digits.filter(|digits| digits.len().is_multiple_of(2))?;
    Some(digits.chunks(2).map(|pair| pair[0] << 4 | pair[1]).collect())
}

#[cfg(test)]
mod tests;
