//! Validates node selectors, labels and annotations, written as one `key=value` per line. Applies
//! the Kubernetes rules and rejects reserved keys.

use std::collections::BTreeMap;

use super::{PodFieldError, PodKey, PodTemplateSource};
use crate::kubernetes::pod::{is_label_value, is_qualified_name};

/// Domains whose labels and annotations belong to Kubernetes, Menagerie or an operator.
const RESERVED_DOMAINS: [&str; 5] =
    ["kubernetes.io", "k8s.io", "menagerie.dev", "stackable.tech", "middleware.cn"];
/// Keys that operators select by or write themselves.
const RESERVED_KEYS: [&str; 9] = [
    "app",
    "release",
    "kind",
    "owner-rv",
    "middleware",
    "restartTime",
    "controller-revision-hash",
    "pod-template-hash",
    "pod-template-generation",
];
/// Annotation values are limited because the form is sent in a URL.
const MAX_ANNOTATION_LEN: usize = 1024;

/// Parses text that was already validated.
pub fn pairs(text: &str) -> BTreeMap<&str, &str> {
    text.lines().filter_map(|line| line.split_once('=')).collect()
}

/// Returns whether a pod label or annotation key is reserved. Node selectors can use any key.
pub fn is_reserved(key: &str) -> bool {
    let Some((domain, _)) = key.split_once('/') else { return RESERVED_KEYS.contains(&key) };
    RESERVED_DOMAINS
        .iter()
        .any(|reserved| domain == *reserved || domain.ends_with(&format!(".{reserved}")))
}

/// Returns the pairs as lines sorted by key, or the first error.
pub fn check(source: PodTemplateSource, key: PodKey, input: &str) -> Result<String, PodFieldError> {
    let mut entries: BTreeMap<&str, &str> = BTreeMap::new();
    for line in input.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (name, value) = line
            .split_once('=')
            .ok_or_else(|| PodFieldError::NotAPair { line: line.to_owned() })?;
        let name = name.trim();
        let value = value.trim();
        if !is_qualified_name(name) {
            return Err(PodFieldError::NotAKey { key: name.to_owned() });
        }
        if key != PodKey::NodeSelector && is_reserved(name) {
            return Err(PodFieldError::Reserved { key: name.to_owned() });
        }
        let is_valid =
            if key == PodKey::Annotations { is_annotation(value) } else { is_label_value(value) };
        if !is_valid {
            return Err(PodFieldError::NotALabelValue { value: value.to_owned() });
        }
        if source.has_templates() && !is_template_safe(value) {
            return Err(PodFieldError::TemplateUnsafe { value: value.to_owned() });
        }
        if entries.insert(name, value).is_some() {
            return Err(PodFieldError::Duplicate { key: name.to_owned() });
        }
    }
    Ok(entries.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join("\n"))
}

fn is_annotation(value: &str) -> bool {
    value.len() <= MAX_ANNOTATION_LEN && !value.chars().any(char::is_control)
}

/// Returns whether the value contains nothing that a template or YAML treats as syntax.
pub(super) fn is_template_safe(value: &str) -> bool {
    value.chars().all(|c| c.is_ascii_alphanumeric() || "-_./:,=@+ ".contains(c))
}
