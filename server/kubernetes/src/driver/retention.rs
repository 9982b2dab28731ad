//! Retention: the members of a stopped ensemble, and the volumes of a deleted one.

use menagerie_model::ensemble::stopped::Stopped;

use super::{EnsembleObjects, driver, facts};

/// Returns the stopped state. Under an operator, the custom resource decides: a StatefulSet scaled to zero is an accident unless the
/// resource declares it.
pub(super) fn stopped(objects: &EnsembleObjects, from_sets: Option<Stopped>) -> Option<Stopped> {
    let Some(owner) = objects.owners.first() else { return from_sets };
    let declared = driver(owner).size(owner).declared.filter(|members| *members > 0);
    let counted = from_sets.map_or(0, |stopped| stopped.members);
    let members = declared.unwrap_or(counted);
    driver(owner).is_stopped(owner).then_some(Stopped { members, is_recorded: declared.is_some(), since: None, by: None })
}

/// Returns the topmost custom resource whose deletion also deletes the volumes.
pub(super) fn volumes_deleted_by(objects: &EnsembleObjects) -> Option<String> {
    objects.owners.iter().find(|owner| driver(owner).deletes_volumes(owner)).map(facts::title)
}
