//! Messages of the page that expands volumes.

use menagerie_model::actions::expand_volumes::VolumePurpose;

/// Supplements the messages that all plan pages share.
pub struct ExpandVolumesMessages {
    pub purpose: fn(VolumePurpose) -> &'static str,
    pub columns: ClaimColumns,
    /// Stands for the capacity of a claim that can't grow now.
    pub unavailable: &'static str,
    /// A capacity, and the larger size that was requested.
    pub growing: fn(&str, &str) -> String,
    pub size: &'static str,
    pub size_hint: &'static str,
}

pub struct ClaimColumns {
    pub claim: &'static str,
    pub capacity: &'static str,
    pub storage_class: &'static str,
}
