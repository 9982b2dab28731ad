//! Messages of the quorum bar: its text for screen readers, and the labels of its large variant.

use menagerie_model::QuorumBar;

pub struct QuorumBarMessages {
    /// The whole bar as a sentence.
    pub describe: fn(&QuorumBar) -> String,
    /// The label below the voters left of the divider, which form the required majority.
    pub needed: fn(&QuorumBar) -> String,
    /// The label below the voters right of the divider.
    pub spare: fn(&QuorumBar) -> String,
    /// The label below the observers.
    pub observers: fn(u64) -> String,
    /// For example `survives 1`.
    pub survives: fn(&QuorumBar) -> String,
}
