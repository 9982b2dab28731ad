//! Sets the members' image, with the resource version as a precondition. Unrelated fields are left
//! unchanged.

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::{Api, api::Patch};
use menagerie_model::{Uid, kubernetes::image::may_stand_for};
use serde_json::json;

use super::{PatchTarget, WriteError, patch_params, target::contains, with_timeout};
use crate::{
    Cluster,
    driver::{
        driver,
        stateful_set::patch::{has_image, image_patch, template_image, upgrade_patch},
    },
};

/// The state of an image change, just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveImage {
    pub uid: Uid,
    pub resource_version: String,
    /// Whether the object already has the change, as admission would have stored it.
    pub is_written: bool,
    /// The image in the StatefulSet's template. `None` for an operator's resource.
    pub template_image: Option<String>,
}

impl Cluster {
    /// Checks whether the object already declares `image`. Returns `None` if it doesn't exist.
    pub async fn fetch_image(
        &self,
        namespace: &str,
        target: &PatchTarget,
        image: &str,
    ) -> Result<Option<LiveImage>, WriteError> {
        let to_live = |meta: kube::core::ObjectMeta, is_written| LiveImage {
            uid: self.ensemble_uid(&meta.uid.unwrap_or_default()),
            resource_version: meta.resource_version.unwrap_or_default(),
            is_written,
            template_image: None,
        };
        match target {
            PatchTarget::StatefulSet(name) => {
                let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
                let Some(set) = with_timeout(target.title(), sets.get_opt(name)).await? else {
                    return Ok(None);
                };
                let current = template_image(&set).map(str::to_owned);
                let mut is_written = has_image(&set, image);
                if !is_written
                    && current.as_deref().is_some_and(|current| may_stand_for(current, image))
                {
                    // Only the API server knows whether it would make the current image of this
                    // one.
                    let patch = Patch::Strategic(image_patch(image));
                    let admitted =
                        with_timeout(target.title(), sets.patch(name, &patch_params(true), &patch))
                            .await?;
                    is_written =
                        template_image(&admitted).is_some_and(|admitted| has_image(&set, admitted));
                }
                Ok(Some(LiveImage { template_image: current, ..to_live(set.metadata, is_written) }))
            }
            PatchTarget::Owner(owner) => {
                let api = self.owners_api(namespace, owner.driver);
                let Some(live) = with_timeout(target.title(), api.get_opt(&owner.name)).await?
                else {
                    return Ok(None);
                };
                let spec = &live.data["spec"];
                let patch = driver(owner.driver)
                    .image_patch(spec, image)
                    .ok_or_else(|| target.unsupported())?;
                Ok(Some(to_live(live.metadata, contains(spec, &patch))))
            }
        }
    }

    /// Sets the image if the resource version still matches.
    pub async fn set_image(
        &self,
        namespace: &str,
        target: &PatchTarget,
        image: &str,
        version: &str,
        resource_version: &str,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let patch = match target {
            PatchTarget::StatefulSet(_) => upgrade_patch(image, version),
            PatchTarget::Owner(owner) => {
                let live = with_timeout(
                    target.title(),
                    self.owners_api(namespace, owner.driver).get(&owner.name),
                )
                .await?;
                json!({
                    "spec": driver(owner.driver).image_patch(&live.data["spec"], image).ok_or_else(|| target.unsupported())?,
                })
            }
        };
        self.patch_target(namespace, target, patch, resource_version, dry_run).await
    }
}
