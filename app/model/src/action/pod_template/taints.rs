//! Validates tolerations, written one per line.

use super::{PodFieldError, Toleration};

/// Returns the tolerations as sorted lines, or the first error.
pub(super) fn check(input: &str) -> Result<String, PodFieldError> {
    let mut lines: Vec<String> = Vec::new();
    for line in input.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let toleration = Toleration::parse(line).ok_or_else(|| PodFieldError::NotAToleration { line: line.to_owned() })?;
        let normalized = toleration.to_string();
        if lines.contains(&normalized) {
            return Err(PodFieldError::Duplicate { key: normalized });
        }
        lines.push(normalized);
    }
    lines.sort();
    Ok(lines.join("\n"))
}
