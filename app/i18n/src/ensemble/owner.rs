//! Messages about an ensemble's owner chain, and about stuck operators and how to recover them.

use menagerie_model::ensemble::operator_problem::OperatorProblem;

pub struct OwnerMessages {
    /// The problem, as a full sentence.
    pub fact: fn(&OperatorProblem) -> String,
    /// The recommended action. `None` if none is needed.
    pub advice: fn(&OperatorProblem) -> Option<&'static str>,
    pub chain: &'static str,
    pub chain_note: &'static str,
    pub unknown: &'static str,
    /// How Menagerie knows of a release or a GitOps object, which it doesn't read.
    pub from_labels: &'static str,
    pub not_applied: &'static str,
    pub deleting: &'static str,
    pub conditions: &'static str,
    /// The kind shown for the pods in the owner chain.
    pub pod_kind: &'static str,
    /// The heading of what OpenSaola's package has no parameter for.
    pub package_limits: &'static str,
    pub package_limits_note: &'static str,
    /// The last link of the chain. Takes the number of running pods and the total.
    pub pods: fn(u16, u16) -> String,
}
