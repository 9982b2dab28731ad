//! Reads an ensemble's last known good configuration from its objects.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use menagerie_model::plan::last_good::LastKnownGood;

use super::{EnsembleObjects, driver};
use crate::mark;

/// Reads the annotations of `top`, the user's topmost resource. With several StatefulSets there is no single newest revision.
pub(super) fn from_objects(objects: &EnsembleObjects, top: &ObjectMeta) -> LastKnownGood {
    let newest = match objects.sets.as_slice() {
        [only] => only.stateful_set.status.as_ref().and_then(|status| status.update_revision.clone()),
        _ => None,
    };
    let recorded = top.annotations.as_ref().and_then(|annotations| annotations.get(mark::LAST_GOOD_REVISION));
    LastKnownGood {
        newest,
        recorded: recorded.filter(|_| objects.owners.is_empty()).cloned(),
        settings: mark::settings_before(top),
        settings_at: mark::settings_written_at(top),
        image: objects.owners.first().and_then(|owner| driver(owner).previous_image(owner)),
    }
}
