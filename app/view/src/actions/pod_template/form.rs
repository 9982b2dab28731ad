//! The pod template form and the validated changes derived from it.
//!
//! Omitted fields stay unchanged. In a multi-line field, lines missing from the input are removed,
//! unless they were added since the form was opened.

use crate::{
    checkbox,
    original::{ListFormat, Original},
};
use menagerie_model::{
    IntoEnumIterator,
    actions::pod_template::{
        DEFAULT_SERVICE_ACCOUNT, PodChange, PodFieldError, PodKey, PodTemplateSource,
        PodValueFormat, PodValues, ReadOnlyReason,
    },
    form_field::{Field, FieldError, InvalidField},
};
use serde::{Deserialize, Serialize};

use super::{CurrentPodField, value};
use crate::actions::pod_template::value::check_value;

/// The raw form input. It is sent in the URL, so it must contain no secrets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PodForm {
    #[serde(default)]
    #[serde(rename = "typed")]
    pub inputs: Vec<PodFieldInput>,
    /// Whether to see the review page.
    #[serde(default, with = "checkbox")]
    pub review: bool,
    /// The original values of the edited fields.
    #[serde(default)]
    pub original: Original,
}

/// The raw input for one field.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PodFieldInput {
    pub key: PodKey,
    pub value: String,
}

impl PodForm {
    /// Parses the pairs of a query string or form body. Ignores unknown names, and fields that the
    /// user left alone.
    pub fn from_pairs(pairs: Vec<(String, String)>) -> Self {
        let mut form = Self::default();
        let original = Original::from_pairs(&pairs);
        for (name, value) in original.edited(pairs) {
            match (name.as_str(), name.parse::<PodKey>().ok()) {
                (_, Some(key)) => form.inputs.push(PodFieldInput { key, value }),
                ("review", _) => form.review = checkbox::is_checked(&value),
                _ => {}
            }
        }
        let edited: Option<Vec<_>> = form
            .inputs
            .iter()
            .map(|input| Some((input.key.into_str(), original.get(input.key.into_str())?)))
            .collect();
        if let Some(edited) = edited.filter(|edited| !edited.is_empty()) {
            form.original = Original::new(edited.iter().map(|(name, text)| (*name, text.as_str())));
        }
        form
    }

    /// Builds the form that requests exactly these changes.
    pub fn from_changes(changes: &[PodChange]) -> Self {
        let input = |change: &PodChange| PodFieldInput {
            key: change.key,
            value: change.after.clone().unwrap_or_default(),
        };
        Self {
            inputs: changes.iter().map(input).collect(),
            review: true,
            original: Original::default(),
        }
    }

    /// Returns each field's name and value.
    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        let input = self.inputs.iter().map(|input| (input.key.into_str(), input.value.clone()));
        let original = (!self.original.is_unknown())
            .then(|| (Original::FIELD, self.original.as_str().to_owned()));
        input.chain([("review", checkbox::value(self.review).to_owned())]).chain(original).collect()
    }

    /// Returns the last input for `key`.
    pub fn value(&self, key: PodKey) -> Option<&str> {
        self.inputs.iter().rev().find(|input| input.key == key).map(|input| input.value.as_str())
    }

    /// Returns the input for `key`, with the lines that others have added to or removed from
    /// `current` since the form was opened.
    fn rebased_value(&self, key: PodKey, current: &str) -> Option<String> {
        let input = self.value(key)?;
        let has_keys = matches!(key.format(), PodValueFormat::Pairs | PodValueFormat::Probe);
        Some(match self.original.get(key.into_str()) {
            Some(original) if has_keys => ListFormat::Pairs.merge(&original, input, current),
            Some(original) if key.is_multiline() => {
                ListFormat::Lines.merge(&original, input, current)
            }
            _ => input.to_owned(),
        })
    }

    /// Returns the values that the form begins with when it is shown: the current ones, except for
    /// fields that were edited before.
    pub fn original_for(&self, fields: &[CurrentPodField]) -> Original {
        let begins_with = |field: &CurrentPodField| {
            let earlier =
                self.value(field.key).and_then(|_| self.original.get(field.key.into_str()));
            (field.key.into_str(), earlier.or_else(|| field.value.clone()).unwrap_or_default())
        };
        let values: Vec<_> = fields.iter().map(begins_with).collect();
        Original::new(values.iter().map(|(name, text)| (*name, text.as_str())))
    }

    /// Returns the requested changes, or all validation errors.
    pub fn changes(
        &self,
        source: PodTemplateSource,
        current: &PodValues,
        read_only: &[(PodKey, ReadOnlyReason)],
    ) -> Result<Vec<PodChange>, Vec<InvalidField>> {
        let mut changes = Vec::new();
        let mut errors = Vec::new();
        for key in PodKey::iter() {
            let before = current.get(&key);
            let Some(input) = self.rebased_value(key, before.map_or("", String::as_str)) else {
                continue;
            };
            let reason = source.read_only_reason(key, read_only);
            match new_value(source, key, &input, before, reason) {
                Ok(after) if after.as_ref() == before => {}
                Ok(after) => changes.push(PodChange { key, before: before.cloned(), after }),
                Err(error) => errors.push(InvalidField { field: Field::Pod(key), error }),
            }
        }
        if source == PodTemplateSource::StatefulSet {
            changes.extend(raised_cpu_limit(&changes, current));
            changes.sort_by_key(|change| change.key);
        }
        if errors.is_empty() {
            errors.extend(heap_error(&changes, current));
            errors.extend(cpu_limit_error(&changes, current));
        }
        if errors.is_empty() { Ok(changes) } else { Err(errors) }
    }
}

/// Returns the field's new value. An unchanged value is accepted without validation.
fn new_value(
    source: PodTemplateSource,
    key: PodKey,
    input: &str,
    before: Option<&String>,
    reason: Option<ReadOnlyReason>,
) -> Result<Option<String>, FieldError> {
    let old_value = before.map(String::as_str).unwrap_or_default();
    if is_unchanged(key, input, old_value) {
        return Ok(before.cloned());
    }
    if let Some(reason) = reason {
        return Err(FieldError::Pod(PodFieldError::Refused { reason }));
    }
    let is_unset = input.trim().is_empty()
        || (key, input.trim()) == (PodKey::ServiceAccount, DEFAULT_SERVICE_ACCOUNT);
    if is_unset && key.is_defaulted_by_admission() && !source.never_removes_keys() {
        return Ok(None);
    }
    if is_unset && !key.is_multiline() {
        return Err(FieldError::Pod(PodFieldError::Required));
    }
    let after = check_value(key, source, input)?;
    let removed = old_value.lines().find(|line| !keeps_key(key, line, &after));
    match removed {
        Some(line) if source.never_removes_keys() && key.format() == PodValueFormat::Pairs => {
            Err(FieldError::Pod(PodFieldError::NotRemovable { line: line.to_owned() }))
        }
        _ if after.is_empty() => Ok(None),
        _ => Ok(Some(after)),
    }
}

/// Compares the input with the old value, ignoring line order and the carriage returns that
/// browsers send.
fn is_unchanged(key: PodKey, input: &str, old_value: &str) -> bool {
    if !key.is_multiline() {
        return input.trim() == old_value
            || !old_value.is_empty() && key.is_equivalent(input.trim(), old_value);
    }
    sorted_lines(input) == sorted_lines(old_value)
}

fn sorted_lines(text: &str) -> Vec<String> {
    let mut lines: Vec<String> =
        text.lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned).collect();
    lines.sort();
    lines
}

/// Returns whether `after` still has the key of `line`, with any value. Some owners can overwrite a
/// key but not remove it.
fn keeps_key(key: PodKey, line: &str, after: &str) -> bool {
    let name = |line: &str| line.split('=').next().unwrap_or_default().to_owned();
    key.format() != PodValueFormat::Pairs || after.lines().any(|after| name(after) == name(line))
}

/// Checks the resulting heap against the resulting memory limit. Reports the error on the field
/// that changes.
fn heap_error(changes: &[PodChange], current: &PodValues) -> Option<InvalidField> {
    let changed = |key: PodKey| changes.iter().find(|change| change.key == key);
    let value_after = |key: PodKey| match changed(key) {
        Some(change) => change.after.as_deref(),
        None => current.get(&key).map(String::as_str),
    };
    let field = [PodKey::HeapMb, PodKey::Memory].into_iter().find(|key| changed(*key).is_some())?;
    let error =
        value::check_heap_fits(value_after(PodKey::Memory), value_after(PodKey::HeapMb)).err()?;
    Some(InvalidField { field: Field::Pod(field), error })
}

/// Returns the change with which an untouched limit follows a request that exceeds it.
fn raised_cpu_limit(changes: &[PodChange], current: &PodValues) -> Option<PodChange> {
    let limit = current.get(&PodKey::CpuLimit)?;
    let request = changes.iter().find(|change| change.key == PodKey::Cpu)?.after.as_ref()?;
    let must_rise = changes.iter().all(|change| change.key != PodKey::CpuLimit)
        && PodKey::Cpu.may_exceed(Some(request), Some(limit));
    must_rise.then(|| PodChange {
        key: PodKey::CpuLimit,
        before: Some(limit.clone()),
        after: Some(request.clone()),
    })
}

/// Rejects a new limit below the resulting request. Kubernetes would too, but only the operator's
/// log would show it.
fn cpu_limit_error(changes: &[PodChange], current: &PodValues) -> Option<InvalidField> {
    let changed = |key: PodKey| changes.iter().find(|change| change.key == key)?.after.as_ref();
    let request = changed(PodKey::Cpu).or(current.get(&PodKey::Cpu))?;
    let is_below = PodKey::Cpu.may_exceed(Some(request), Some(changed(PodKey::CpuLimit)?));
    is_below.then(|| InvalidField {
        field: Field::Pod(PodKey::CpuLimit),
        error: FieldError::TooSmall { min: request.clone() },
    })
}
