//! Messages of the page that deletes an ensemble.

/// Supplements the messages that all plan pages share.
pub struct DeleteMessages {
    /// The heading of the choice between keeping and deleting the volumes.
    pub data: &'static str,
    pub data_note: &'static str,
    pub keep_volumes: &'static str,
    pub keep_volumes_hint: &'static str,
    pub cannot_keep_hint: &'static str,
    pub delete_volumes: &'static str,
    pub delete_volumes_hint: &'static str,
    /// The label of the field in which the user types the ensemble's name to confirm.
    pub name: fn(&str) -> String,
    pub name_hint: &'static str,
}
