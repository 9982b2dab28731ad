//! Messages about an ensemble's owner chain, and about stuck operators and how to recover them.

use menagerie_model::ensemble::owner_trouble::OwnerTrouble;

pub struct OwnerWords {
    /// The problem, as a full sentence.
    pub fact: fn(&OwnerTrouble) -> String,
    /// The recommended action. Empty if none is needed.
    pub advice: fn(&OwnerTrouble) -> &'static str,
    pub chain: &'static str,
    pub chain_note: &'static str,
    pub unknown: &'static str,
    pub behind: &'static str,
    pub deleting: &'static str,
    pub conditions: &'static str,
    /// The kind shown for the pods in the owner chain.
    pub pod_kind: &'static str,
    /// The last link of the chain. Takes the number of running pods and the total.
    pub pods: fn(u16, u16) -> String,
}
