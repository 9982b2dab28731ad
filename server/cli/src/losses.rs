//! The confirmation of what a command would lose when it reads ZooKeeper's files.

use crate::Failure;

pub const DIGEST_DIFFERS: &str = "the tree differs from the digest that ZooKeeper logged";

/// Says what the comparison with ZooKeeper's digest has shown, unless that is a difference, which
/// is a loss.
pub fn describe_digest(matches_digest: Option<bool>) -> Option<String> {
    match matches_digest {
        Some(true) => Some("The tree has the digest that ZooKeeper logged".into()),
        Some(false) => None,
        None => Some("The files have no digest to compare the tree with".into()),
    }
}

/// Returns a warning for each loss if the user has accepted them, and otherwise fails with all of
/// them.
pub fn confirm(losses: &[String], is_accepted: bool) -> Result<Vec<String>, Failure> {
    let warnings: Vec<String> = losses.iter().map(|loss| format!("warning: {loss}")).collect();
    if is_accepted || warnings.is_empty() {
        return Ok(warnings);
    }
    Err(Failure::Blocked(format!(
        "nothing was written\n{}\nTo confirm that: --accept-losses",
        warnings.join("\n")
    )))
}
