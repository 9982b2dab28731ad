//! Validates node selectors, labels and annotations, written as one `key=value` per line. Applies the Kubernetes rules and rejects reserved
//! keys.

use std::collections::BTreeMap;

use super::{PodFault, PodHome, PodKey};
use crate::kubernetes::pod::{is_key, is_label_value};

/// Domains whose labels and annotations belong to Kubernetes, Menagerie or an operator.
const DOMAINS: [&str; 5] = ["kubernetes.io", "k8s.io", "menagerie.dev", "stackable.tech", "middleware.cn"];
/// Keys that operators select by or write themselves.
const WORDS: [&str; 9] = [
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
const ANNOTATION: usize = 1024;

/// Parses text that was already validated.
pub fn pairs(text: &str) -> BTreeMap<&str, &str> {
    text.lines().filter_map(|line| line.split_once('=')).collect()
}

/// Returns whether a pod label or annotation key is reserved. Node selectors can use any key.
pub fn is_reserved(key: &str) -> bool {
    let domain = key.split_once('/').map(|(domain, _)| domain);
    let within = |known: &str| domain.is_some_and(|domain| domain == known || domain.ends_with(&format!(".{known}")));
    WORDS.contains(&key) || DOMAINS.iter().any(|known| within(known))
}

/// Returns the pairs as lines sorted by key, or the first error.
pub(super) fn check(home: PodHome, key: PodKey, typed: &str) -> Result<String, PodFault> {
    let mut found: BTreeMap<&str, &str> = BTreeMap::new();
    for line in typed.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (name, value) = line.split_once('=').ok_or_else(|| PodFault::NotAPair { line: line.to_owned() })?;
        let (name, value) = (name.trim(), value.trim());
        if !is_key(name) {
            return Err(PodFault::NotAKey { key: name.to_owned() });
        }
        if key != PodKey::NodeSelector && is_reserved(name) {
            return Err(PodFault::Reserved { key: name.to_owned() });
        }
        let fits = if key == PodKey::Annotations { is_annotation(value) } else { is_label_value(value) };
        if !fits {
            return Err(PodFault::NotALabelValue { value: value.to_owned() });
        }
        if home.has_templates() && !is_for_templates(value) {
            return Err(PodFault::NotForTemplates { value: value.to_owned() });
        }
        if found.insert(name, value).is_some() {
            return Err(PodFault::Twice { key: name.to_owned() });
        }
    }
    Ok(found.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join("\n"))
}

fn is_annotation(value: &str) -> bool {
    value.len() <= ANNOTATION && !value.chars().any(char::is_control)
}

/// Returns whether the value contains nothing that a template or YAML treats as syntax.
pub(super) fn is_for_templates(value: &str) -> bool {
    value.chars().all(|c| c.is_ascii_alphanumeric() || "-_./:,=@+ ".contains(c))
}
