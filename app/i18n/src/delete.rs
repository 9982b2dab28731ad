//! Messages of the page that deletes an ensemble.

/// Supplements the messages that all plan pages share.
pub struct Delete {
    /// The heading of the choice between keeping and deleting the volumes.
    pub data: &'static str,
    pub data_note: &'static str,
    pub keep: &'static str,
    pub keep_so: &'static str,
    pub too: &'static str,
    pub too_so: &'static str,
    /// The label of the field in which the user types the ensemble's name to confirm.
    pub name: fn(&str) -> String,
    pub name_hint: &'static str,
}
