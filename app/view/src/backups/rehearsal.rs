//! The form that schedules rehearsals, and the form from which their temporary ensembles are
//! created.

use menagerie_model::{
    EnsembleName, EnsembleStatus,
    actions::create::{ClusterOffer, VersionOffer, VolumePolicy},
    backups::exact::ExactBackup,
    ensemble::driver::DriverKind,
    kubernetes::quantity::Quantity,
    rehearsal::{Rehearsal, RehearsalSchedule},
};
use serde::{Deserialize, Serialize};

use crate::actions::create::{CreateForm, check::MIN_CPU};

/// Generous for a znode's path, stat and entries in a server's maps.
const HEAP_BYTES_PER_ZNODE: u64 = 600;

/// Stands in for the size of the data if the members don't report it.
const COMPRESSION_RATIO: u64 = 10;

const MIN_HEAP_MIB: u64 = 256;

const MIN_STORAGE_MIB: u64 = 1024;

/// The rehearsals on an ensemble's page.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Rehearsals {
    pub schedule: Option<RehearsalSchedule>,
    /// The last ones, newest first. The last proven one is always among them.
    pub all: Vec<Rehearsal>,
}

impl Rehearsals {
    pub fn last_proven(&self) -> Option<&Rehearsal> {
        self.all.iter().find(|rehearsal| rehearsal.proof.is_some())
    }
}

/// The form that starts a rehearsal or sets the schedule, as typed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct RehearsalForm {
    /// Empty for no schedule.
    pub every_days: String,
    /// Empty for the ensemble's own.
    pub namespace: String,
}

impl RehearsalForm {
    pub fn new(name: &EnsembleName, schedule: Option<RehearsalSchedule>) -> Self {
        match schedule {
            Some(schedule) => {
                Self { every_days: schedule.every_days.to_string(), namespace: schedule.namespace }
            }
            None => Self { every_days: String::new(), namespace: name.namespace.clone() },
        }
    }
}

/// Returns the form for one member that can hold `source`, with the same `cpu`.
///
/// It requires SASL, because the copy lacks whatever else protects the source.
pub fn create_form(
    target: &EnsembleName,
    source: &EnsembleStatus,
    cpu: Option<&str>,
    backup: Option<&ExactBackup>,
    cluster: &ClusterOffer,
    versions: &[VersionOffer],
) -> CreateForm {
    let defaults = CreateForm::default();
    let znodes = backup.map(|backup| backup.znodes).max(source.znodes).unwrap_or(0);
    let data_bytes =
        source.data_size.or(backup.map(|backup| backup.bytes * COMPRESSION_RATIO)).unwrap_or(0);
    let tree_mib = (data_bytes + znodes * HEAP_BYTES_PER_ZNODE) >> 20;
    let heap_mib = MIN_HEAP_MIB + tree_mib * 3 / 2;
    // The source's volume shows how much room its logs take.
    let volume = source.members.iter().find_map(|member| member.volume.as_ref());
    let volume_mib =
        volume.and_then(|volume| Quantity::parse(volume.size.as_deref()?)).map_or(0, Quantity::mib);
    let class = volume.and_then(|volume| volume.storage_class.clone());
    let has_default_class = cluster.storage_classes.iter().any(|class| class.default);
    let is_enough = |cpu: &&str| Quantity::parse(cpu).is_some_and(|cpu| cpu >= MIN_CPU.1);
    CreateForm {
        cluster: target.cluster.clone(),
        namespace: target.namespace.clone(),
        name: target.name.clone(),
        members: "1".into(),
        version: choose_version(source.version.as_deref().unwrap_or_default(), versions)
            .unwrap_or_default()
            .into(),
        cpu: cpu.filter(is_enough).map_or(defaults.cpu.clone(), str::to_owned),
        memory: format!("{}Mi", heap_mib * 4 / 3 + MIN_HEAP_MIB),
        heap_mb: heap_mib.to_string(),
        storage: format!("{}Mi", volume_mib.max(MIN_STORAGE_MIB + 3 * tree_mib)),
        storage_class: if has_default_class { String::new() } else { class.unwrap_or_default() },
        volumes: VolumePolicy::Delete.into_str().into(),
        // The logs may need these even if the backup doesn't.
        settings: "extendedTypesEnabled=true\njute.maxbuffer=16777216".into(),
        add_users: "rehearsal".into(),
        require_sasl: "yes".into(),
        ..defaults
    }
}

/// Prefers the source's own version, then its release line, then the newest.
fn choose_version<'a>(source: &str, versions: &'a [VersionOffer]) -> Option<&'a str> {
    let offered = versions
        .iter()
        .filter(|offer| offer.driver == DriverKind::StatefulSet)
        .map(|offer| offer.version.as_str());
    offered.min_by_key(|version| {
        (*version != source, !version.split('.').take(2).eq(source.split('.').take(2)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_is_the_closest_offered() {
        let offer = |version: &str, driver| VersionOffer {
            version: version.into(),
            image: String::new(),
            driver,
        };
        let own =
            ["3.9.4", "3.8.6", "3.8.4"].map(|version| offer(version, DriverKind::StatefulSet));
        let versions = [&[offer("3.7.2", DriverKind::Pravega)], &own[..]].concat();
        for (source, expected) in
            [("3.8.4", "3.8.4"), ("3.8.1", "3.8.6"), ("3.7.2", "3.9.4"), ("", "3.9.4")]
        {
            assert_eq!(choose_version(source, &versions), Some(expected), "{source}");
        }
    }
}
