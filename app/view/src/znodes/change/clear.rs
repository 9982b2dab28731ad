//! The deletion of a znode's children: which of them to delete, its preview, and the outcome of a
//! batch.

use menagerie_model::{
    form_field::{Field, FieldError},
    znodes::change::ClearFilter,
    znodes::{
        ZnodePath,
        change::{MAX_KEPT_CHILDREN, ZnodeInputError},
    },
};
use serde::{Deserialize, Serialize};

use crate::age::parse_age;

use super::form::{InvalidInput, ZnodeForm, parse_number};

const MAX_PATTERN_CHARS: u16 = 200;

/// The effect of deleting all matching children.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClearPreview {
    pub children: u64,
    /// Those children and their descendants.
    pub znodes: u64,
    /// The size of their data.
    pub bytes: u64,
    /// The children that stay.
    pub skipped: u64,
    /// The first of the children to delete.
    pub samples: Vec<ZnodePath>,
    /// Whether the time ran out. The figures then cover only the first children.
    pub is_partial: bool,
}

/// The child counts after deleting one batch.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClearOutcome {
    pub deleted: u64,
    /// Children that stay: newer ones, those that the filter leaves out, and those with
    /// ephemeral or unreadable znodes.
    pub skipped: u64,
    /// Children left for the next batch to examine.
    pub remaining: u64,
    /// The name after which the next batch begins, if there is one.
    pub last: Option<String>,
}

impl ZnodeForm {
    pub fn clear_filter(&self) -> Result<ClearFilter, InvalidInput> {
        Ok(ClearFilter {
            older_than_s: parse_if_given(&self.older_than, |text| {
                parse_age(text).ok_or((Field::OlderThan, FieldError::Znode(ZnodeInputError::Age)))
            })?,
            no_children: self.no_children,
            no_data: self.no_data,
            name_pattern: parse_if_given(&self.name_pattern, parse_pattern)?,
            keep_newest: parse_if_given(&self.keep_newest, parse_kept)?.unwrap_or_default(),
        })
    }

    /// Returns only the fields that a preview of the deletion depends on.
    pub fn to_clear_query(&self) -> Self {
        Self {
            path: self.path.clone(),
            older_than: self.older_than.clone(),
            no_children: self.no_children,
            no_data: self.no_data,
            name_pattern: self.name_pattern.clone(),
            keep_newest: self.keep_newest.clone(),
            ..Self::default()
        }
    }

    /// Returns the value of `previewed` for a page that previews this form's filter. It is empty
    /// without a filter.
    pub fn filter_key(&self) -> String {
        match self.clear_filter() {
            Ok(filter) if filter != ClearFilter::default() => {
                serde_json::to_string(&filter).unwrap_or_default()
            }
            _ => String::new(),
        }
    }

    /// Returns whether the user has asked for a preview, or has edited the filter since the last
    /// one.
    pub fn needs_preview(&self) -> bool {
        self.preview || self.previewed != self.filter_key()
    }
}

fn parse_if_given<T>(
    text: &str,
    parse: fn(&str) -> Result<T, InvalidInput>,
) -> Result<Option<T>, InvalidInput> {
    if text.trim().is_empty() { Ok(None) } else { parse(text).map(Some) }
}

/// Keeps outer spaces, because without them a pattern would match more names.
fn parse_pattern(text: &str) -> Result<String, InvalidInput> {
    if text.chars().count() > MAX_PATTERN_CHARS.into() {
        return Err((Field::NamePattern, FieldError::TooLong { limit: MAX_PATTERN_CHARS }));
    }
    if text.contains('/') {
        return Err((Field::NamePattern, FieldError::Znode(ZnodeInputError::PathInPattern)));
    }
    Ok(text.to_owned())
}

fn parse_kept(text: &str) -> Result<u16, InvalidInput> {
    match u16::try_from(parse_number::<u64>(Field::KeepNewest, text)?) {
        Ok(kept @ ..=MAX_KEPT_CHILDREN) => Ok(kept),
        _ => Err((Field::KeepNewest, FieldError::Znode(ZnodeInputError::TooManyKept))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pattern_keeps_its_spaces() {
        let form = ZnodeForm { name_pattern: "* ".into(), ..ZnodeForm::default() };
        assert_eq!(form.clear_filter().unwrap().name_pattern.as_deref(), Some("* "));
    }

    #[test]
    fn edited_filter_needs_a_new_preview() {
        assert!(!ZnodeForm::default().needs_preview());
        let edited = ZnodeForm { no_data: true, ..ZnodeForm::default() };
        assert!(edited.needs_preview());
        let previewed = ZnodeForm { previewed: edited.filter_key(), ..edited };
        assert!(!previewed.needs_preview());
        assert!(ZnodeForm { no_data: false, ..previewed }.needs_preview());
    }
}
