//! Messages of the form that creates an ensemble, and of its review page.

use menagerie_model::{
    actions::create::{Preset, StorageClass, VolumePolicy, platform::MissingPrerequisite},
    ensemble::driver::DriverKind,
};
use menagerie_view::actions::create::CreateForm;

pub struct CreateMessages {
    pub title: &'static str,
    /// Takes the number of invalid fields.
    pub errors: fn(u64) -> String,
    pub driver: &'static str,
    pub driver_note: &'static str,
    /// A driver's capabilities and limits.
    pub driver_description: fn(DriverKind) -> &'static str,
    /// Lists the clusters on which a driver is available.
    pub driver_clusters: fn(&[String]) -> String,
    /// Explains what to install to make a driver available.
    pub driver_install: fn(DriverKind) -> &'static str,
    /// Names the part of OpenSaola that is missing on a cluster, with advice.
    pub platform_missing: fn(&str, MissingPrerequisite) -> String,
    pub location: &'static str,
    pub topology: &'static str,
    pub topology_note: &'static str,
    pub size: &'static str,
    pub custom: &'static str,
    pub minimal: &'static str,
    pub custom_hint: &'static str,
    /// Describes the sizes in the form, and where to change them.
    pub custom_sizes: fn(&CreateForm) -> String,
    pub advanced: &'static str,
    pub advanced_note: &'static str,
    /// Stands in for the size fields while a preset is selected.
    pub set_by_preset: &'static str,
    pub preset: fn(Preset) -> &'static str,
    pub preset_hint: fn(Preset) -> &'static str,
    pub features: &'static str,
    pub features_note: &'static str,
    pub metrics_hint: &'static str,
    pub settings_hint: &'static str,
    pub resources: &'static str,
    pub choose: &'static str,
    pub members: &'static str,
    pub namespace_hint: &'static str,
    pub own_namespaces_hint: &'static str,
    pub name_hint: &'static str,
    pub per_member: &'static str,
    pub heap_hint: &'static str,
    pub storage_hint: &'static str,
    pub default_class: &'static str,
    pub storage_class: fn(&StorageClass) -> String,
    /// The options for storing and retaining the data.
    pub volume_policy: fn(VolumePolicy) -> &'static str,
    /// Describes who can reach the members, with a NetworkPolicy (`true`) or without.
    pub network: fn(bool) -> &'static str,
    pub requirements: &'static str,
    pub requirements_note: &'static str,
    /// States how many of the given number of voters can fail.
    pub fault_tolerance: fn(u16) -> String,
    /// States how many disks a write waits for. Takes the number of voters.
    pub write_cost: fn(u16) -> String,
    pub cpu: &'static str,
    pub memory: &'static str,
    pub volumes: &'static str,
    /// Formats a number of members and the amount for each: `3 × 1Gi`.
    pub times: fn(u16, &str) -> String,
    pub objects: &'static str,
    pub object_list: fn(DriverKind) -> &'static [&'static str],
    pub review: &'static str,
    pub review_next: &'static str,
    pub summary: fn(&CreateForm) -> String,
    pub no_cluster: &'static str,
    pub no_cluster_detail: &'static str,
}

pub(crate) const fn majority(voters: u16) -> u16 {
    voters / 2 + 1
}

pub(crate) const fn tolerated_losses(voters: u16) -> u16 {
    (voters - 1) / 2
}
