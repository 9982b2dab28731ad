//! The values that policies give the pod template of a new ensemble.

use super::Policy;
use crate::kubernetes::pod::PodKey;

impl Policy {
    pub fn pod_default(&self, key: PodKey) -> Option<&str> {
        self.pod_defaults
            .iter()
            .filter_map(|line| parse(line))
            .find_map(|(field, value)| (field == key).then_some(value))
    }
}

pub fn parse(line: &str) -> Option<(PodKey, &str)> {
    let (name, value) = line.split_once('=')?;
    Some((PodKey::WITH_DEFAULTS.into_iter().find(|key| key.into_str() == name)?, value))
}

fn trim(line: &str) -> String {
    match line.split_once('=') {
        Some((name, value)) => format!("{}={}", name.trim(), value.trim()),
        None => line.trim().to_owned(),
    }
}

/// Trims each line's field and value, and sorts the lines.
pub(super) fn normalize(lines: Vec<String>) -> Vec<String> {
    let mut lines: Vec<String> = lines.iter().map(|line| trim(line)).collect();
    lines.sort();
    lines.dedup();
    lines
}
