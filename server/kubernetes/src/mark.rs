//! The names, labels and annotations that mark Menagerie's objects. No other module spells them
//! out.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use menagerie_model::{
    MyId, Timestamp,
    actions::{adoption::Adoption, settings::SettingChange},
};
use time::{OffsetDateTime, format_description::well_known::Rfc3339};

/// The field manager of every write.
pub const MANAGER: &str = "menagerie";
/// The label that names the managing tool.
pub const MANAGED_BY: &str = "app.kubernetes.io/managed-by";
/// The label with which a user declares whether a StatefulSet is an ensemble: `true` or `false`.
pub const IS_ZOOKEEPER: &str = "menagerie.dev/zookeeper";
/// The annotation with the bundle version, which tells a later release what an earlier one wrote.
pub const BUNDLE: &str = "menagerie.dev/bundle";
/// The current bundle version.
pub const BUNDLE_VERSION: &str = "2";
/// In version 1, only a ConfigMap records whether the ensemble has served, and the probes are
/// scripts.
const SUPPORTED_BUNDLES: [&str; 3] = ["1", BUNDLE_VERSION, ADOPTED_BUNDLE];
/// The version of adopted ensembles, with their own IDs and directories. Releases that assume the
/// usual ones don't manage it.
pub const ADOPTED_BUNDLE: &str = "2-adopted";

/// With label tracking, Argo CD takes every object without an owner for part of the Application
/// that its instance label names. These annotations keep it from pruning or deleting the object,
/// and from reporting the Application as out of sync.
pub const IGNORED_BY_ARGO: [(&str, &str); 2] = [
    ("argocd.argoproj.io/sync-options", "Prune=false,Delete=false"),
    ("argocd.argoproj.io/compare-options", "IgnoreExtraneous"),
];

/// Returns the annotations of an object that Menagerie creates for an ensemble.
pub(crate) fn annotations(bundle_version: &'static str) -> BTreeMap<&'static str, &'static str> {
    IGNORED_BY_ARGO.into_iter().chain([(BUNDLE, bundle_version)]).collect()
}

/// Annotations during an adoption: its stage, the template revision before it, and whether the
/// transaction logs have moved.
pub const ADOPTION: &str = "menagerie.dev/adoption";
pub const ORIGINAL_REVISION: &str = "menagerie.dev/original-revision";
pub const MOVES_LOG: &str = "menagerie.dev/moves-log";
/// The StatefulSet's spec before its adoption, and Menagerie's template. They may hold secrets, so
/// they have a prefix that the cache drops.
pub const ORIGINAL_SPEC: &str = "adoption.menagerie.dev/original-spec";
pub const CONVERTED_TEMPLATE: &str = "adoption.menagerie.dev/converted-template";

pub fn adoption(meta: &ObjectMeta) -> Option<Adoption> {
    let annotations = meta.annotations.as_ref()?;
    Some(Adoption {
        stage: annotations.get(ADOPTION)?.parse().ok()?,
        original_revision: annotations.get(ORIGINAL_REVISION)?.clone(),
        moves_log: annotations.contains_key(MOVES_LOG),
    })
}

pub fn is_adopted(meta: &ObjectMeta) -> bool {
    meta.annotations
        .as_ref()
        .and_then(|annotations| annotations.get(BUNDLE))
        .is_some_and(|version| version == ADOPTED_BUNDLE)
}

/// The annotation on a pod template, and so on its pods, with their TLS and SASL configuration as
/// JSON.
pub const SECURITY: &str = "menagerie.dev/security";

/// The annotation on a managed StatefulSet with the IDs of its observers, which the members can't
/// tell while they are stopped.
pub const OBSERVERS: &str = "menagerie.dev/observers";

/// Returns them in order, and none for a StatefulSet that isn't managed.
pub fn observers(meta: &ObjectMeta) -> Vec<MyId> {
    let annotation = if is_managed(meta) {
        meta.annotations.as_ref().and_then(|annotations| annotations.get(OBSERVERS))
    } else {
        None
    };
    let ids: BTreeSet<MyId> = annotation
        .into_iter()
        .flat_map(|text| text.split(','))
        .filter_map(|id| id.trim().parse().ok())
        .collect();
    Vec::from_iter(ids)
}

/// The annotation with the intended number of observers, while a scaling has released some in order
/// to move them.
pub const OBSERVER_TARGET: &str = "menagerie.dev/observer-target";

pub fn observer_target(meta: &ObjectMeta) -> Option<u16> {
    meta.annotations.as_ref()?.get(OBSERVER_TARGET)?.parse().ok()
}

/// Returns the value for [`OBSERVERS`], or `None` without any.
pub(crate) fn format_observers(ids: impl IntoIterator<Item = u16>) -> Option<String> {
    ids.into_iter().map(|id| id.to_string()).reduce(|all, id| format!("{all},{id}"))
}

/// The annotation on a managed StatefulSet whose ensemble has served. From then on, a member with
/// an empty volume joins and never bootstraps a new ensemble.
pub const FORMED: &str = "menagerie.dev/formed";

/// Returns whether a managed ensemble is marked as having served, or `None` if its bundle version
/// doesn't record that on the StatefulSet.
pub fn has_formed(meta: &ObjectMeta) -> Option<bool> {
    let annotation =
        |key: &str| meta.annotations.as_ref().and_then(|annotations| annotations.get(key));
    match annotation(FORMED) {
        Some(_) => Some(true),
        None => {
            annotation(BUNDLE).filter(|version| *version != SUPPORTED_BUNDLES[0]).map(|_| false)
        }
    }
}

/// The annotation with the time (RFC 3339) at which Menagerie last wrote settings that members read
/// at start-up.
pub const SETTINGS_WRITTEN: &str = "menagerie.dev/settings-written-at";

/// Reads from the topmost resource when settings were last written. Ignores a malformed annotation.
pub fn settings_written_at(meta: &ObjectMeta) -> Option<Timestamp> {
    let value = meta.annotations.as_ref()?.get(SETTINGS_WRITTEN)?;
    OffsetDateTime::parse(value, &Rfc3339).ok().map(Timestamp::from)
}

/// The annotation with the last template revision with which members served. Later revisions are
/// unverified.
pub const LAST_GOOD_REVISION: &str = "menagerie.dev/served-revision";
/// The annotation with the settings changed since a member last started successfully, as JSON that
/// includes their previous values.
pub const SETTINGS_BEFORE: &str = "menagerie.dev/settings-before";

/// Returns the setting changes that were unverified when written. Ignores a malformed annotation.
pub fn settings_before(meta: &ObjectMeta) -> Vec<SettingChange> {
    let value = meta.annotations.as_ref().and_then(|annotations| annotations.get(SETTINGS_BEFORE));
    value.and_then(|value| serde_json::from_str(value).ok()).unwrap_or_default()
}

/// The annotation with the last operation that asked the owner to restart the members. It shows an
/// engine that the request has already been made.
pub const RESTART: &str = "menagerie.dev/restart";

/// The annotation with a random value by which an engine recognizes the StatefulSet that its
/// predecessor created.
pub const RECREATION: &str = "menagerie.dev/recreation";

/// Annotations on a stopped StatefulSet: its member count, and when and by whom it was stopped.
/// Starting removes them.
pub const STOPPED_MEMBERS: &str = "menagerie.dev/stopped-members";
pub const STOPPED_AT: &str = "menagerie.dev/stopped-at";
pub const STOPPED_BY: &str = "menagerie.dev/stopped-by";

/// The annotation with a JSON copy of an operator's `spec.deployment` during an upgrade. OpenSaola
/// drops that field, and it must survive if Menagerie exits before restoring it.
pub const SAVED_DEPLOYMENT: &str = "menagerie.dev/kept-deployment";

/// Returns whether Menagerie created the object with a supported bundle version.
pub fn is_managed(meta: &ObjectMeta) -> bool {
    let label = meta.labels.as_ref().and_then(|labels| labels.get(MANAGED_BY));
    let bundle = meta.annotations.as_ref().and_then(|annotations| annotations.get(BUNDLE));
    label.is_some_and(|manager| manager == MANAGER)
        && bundle.is_some_and(|version| SUPPORTED_BUNDLES.contains(&version.as_str()))
}

/// Returns the name of the Secret for an ensemble's superuser.
pub fn super_secret(name: &str) -> String {
    format!("{name}-super")
}
