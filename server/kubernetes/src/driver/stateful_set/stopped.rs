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
    let annotation =
        |key: &str| objects.stateful_set.metadata.annotations.as_ref()?.get(key).cloned();
    let recorded = recorded_members(objects);
    // Without the member count, the other annotations aren't Menagerie's.
    let trusted_annotation = |key: &str| recorded.and_then(|_| annotation(key));
    Some(Stopped {
        members: recorded.unwrap_or_else(|| members::count_with_volumes(objects, spec)),
        is_recorded: recorded.is_some(),
        since: trusted_annotation(mark::STOPPED_AT)
            .and_then(|at| OffsetDateTime::parse(&at, &Rfc3339).ok())
            .map(Timestamp::from),
        by: trusted_annotation(mark::STOPPED_BY),
    })
}

/// Returns the member count of a stop that no start has followed. One member may be running
/// meanwhile, to try a change.
pub(super) fn recorded_members(objects: &StatefulSetObjects) -> Option<u16> {
    objects.stateful_set.metadata.annotations.as_ref()?.get(mark::STOPPED_MEMBERS)?.parse().ok()
}
