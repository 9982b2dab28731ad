//! Reads an ensemble's last known good configuration from its objects.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use menagerie_model::plan::served::Served;

use super::{Gathered, driver};
use crate::mark;

/// Reads the annotations of `top`, the user's topmost resource. With several StatefulSets there is no single newest revision.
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
