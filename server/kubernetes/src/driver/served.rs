//! By what the members of an ensemble have served, as far as its objects tell.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use menagerie_model::plan::served::Served;

use super::{Gathered, driver};
use crate::mark;

/// `top` is of the object that a person declares. Several StatefulSets have no newest template in common.
pub(super) fn of(gathered: &Gathered, top: &ObjectMeta) -> Served {
    let newest = match gathered.sets.as_slice() {
        [only] => only.stateful_set.status.as_ref().and_then(|status| status.update_revision.clone()),
        _ => None,
    };
    let noted = top.annotations.as_ref().and_then(|annotations| annotations.get(mark::SERVED_REVISION));
    Served {
        newest,
        noted: noted.filter(|_| gathered.owners.is_empty()).cloned(),
        settings: mark::settings_before(top),
        settings_at: mark::settings_written(top),
        image: gathered.owners.first().and_then(|owner| driver(owner).image_before(owner)),
    }
}
