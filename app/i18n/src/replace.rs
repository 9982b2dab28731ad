//! The page that replaces a lost member.

use menagerie_model::Member;

/// Its words, beside those of every plan.
pub struct Replace {
    /// Which member.
    pub choose: &'static str,
    pub choose_note: &'static str,
    /// How a member is, and where, in a line.
    pub member: fn(&Member) -> String,
    /// Below the field that wants the pod's name.
    pub typed_hint: &'static str,
    /// The link beside a member that is lost.
    pub offer: &'static str,
}
