//! The confirmation of what a command would lose when it reads ZooKeeper's files.

use crate::Failure;

/// Returns a warning for each loss if the user has accepted them, and otherwise fails with all of them.
pub fn confirm(losses: &[String], is_accepted: bool) -> Result<Vec<String>, Failure> {
    let warnings: Vec<String> = losses.iter().map(|loss| format!("warning: {loss}")).collect();
    if is_accepted || warnings.is_empty() {
        return Ok(warnings);
    }
    Err(Failure::Blocked(format!("nothing was written\n{}\nTo confirm that: --accept-losses", warnings.join("\n"))))
}
