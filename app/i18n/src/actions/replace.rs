//! Messages of the page that replaces a lost member.

use menagerie_model::Member;

/// Supplements the messages that all plan pages share.
pub struct ReplaceMessages {
    /// The heading of the choice of member.
    pub choose: &'static str,
    pub choose_note: &'static str,
    /// A member's state, pod phase and node, in one line.
    pub member: fn(&Member) -> String,
    /// The hint below the field in which the user types the pod's name to confirm.
    pub confirm_name_hint: &'static str,
    /// The link next to a lost member.
    pub link: &'static str,
}

/// Returns the command that makes these PersistentVolumes outlive their claims.
pub(crate) fn retain_command(volumes: &[String]) -> String {
    format!(
        r#"kubectl patch pv {} -p '{{"spec":{{"persistentVolumeReclaimPolicy":"Retain"}}}}'"#,
        volumes.join(" ")
    )
}
