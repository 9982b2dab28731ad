//! Validates tolerations, written one per line.

use super::{PodFault, Toleration};

/// Returns the tolerations as sorted lines, or the first error.
pub(super) fn check(typed: &str) -> Result<String, PodFault> {
    let mut lines: Vec<String> = Vec::new();
    for line in typed.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let toleration = Toleration::parse(line).ok_or_else(|| PodFault::NotAToleration { line: line.to_owned() })?;
        let plain = toleration.to_string();
        if lines.contains(&plain) {
            return Err(PodFault::Twice { key: plain });
        }
        lines.push(plain);
    }
    lines.sort();
    Ok(lines.join("\n"))
}
