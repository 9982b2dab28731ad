//! Finds how many members a StatefulSet had before it was scaled to zero: from Menagerie's
//! annotations, or else by counting volumes.

use k8s_openapi::api::apps::v1::StatefulSetSpec;
use menagerie_model::{Timestamp, ensemble::stopped::Stopped};
use time::{OffsetDateTime, format_description::well_known::Rfc3339};

use super::{StatefulSetObjects, members, replicas};
use crate::mark;

/// Returns `None` unless the StatefulSet is scaled to zero.
pub(super) fn stopped(objects: &StatefulSetObjects, spec: &StatefulSetSpec) -> Option<Stopped> {
    if replicas(spec) > 0 {
        return None;
    }
    let Some(members) = recorded_members(objects) else {
        // Without the member count, the other annotations aren't Menagerie's.
        let members = members::count_with_volumes(objects, spec);
        return Some(Stopped { members, is_recorded: false, since: None, by: None });
    };
    let since = annotation(objects, mark::STOPPED_AT)
        .and_then(|at| OffsetDateTime::parse(at, &Rfc3339).ok());
    Some(Stopped {
        members,
        is_recorded: true,
        since: since.map(Timestamp::from),
        by: annotation(objects, mark::STOPPED_BY).cloned(),
    })
}

/// Returns the member count of a stop that no start has followed. One member may be running
/// meanwhile, to try a change.
pub(super) fn recorded_members(objects: &StatefulSetObjects) -> Option<u16> {
    annotation(objects, mark::STOPPED_MEMBERS)?.parse().ok()
}

fn annotation<'a>(objects: &'a StatefulSetObjects, key: &str) -> Option<&'a String> {
    objects.stateful_set.metadata.annotations.as_ref()?.get(key)
}
