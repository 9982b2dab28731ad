//! Handles the `middleware.cn/update` annotation, which moves an existing object to another package
//! version without a new generation.

use std::time::Duration;

use kube::{
    Api, ResourceExt,
    api::{ListParams, Patch, PatchParams},
    core::DynamicObject,
    runtime::events::EventType,
};
use serde_json::json;

use crate::{
    api::{self, BASELINE, COMPONENT, ENABLED, PACKAGE_NAME, PACKAGE_VERSION, UPDATE},
    platform::{OperatorError, Platform},
    status::Status,
};

/// The interval of OpenSaola's event about a missing package.
const RETRY_DELAY: Duration = Duration::from_secs(5);

pub enum Outcome {
    NotRequested,
    /// The updated object, with the labels of the new package.
    Updated(Box<DynamicObject>),
    Stuck(Duration),
}

pub async fn reconcile(
    platform: &Platform,
    middlewares: &Api<DynamicObject>,
    middleware: &DynamicObject,
    status: &mut Status,
) -> Result<Outcome, OperatorError> {
    let Some(version) = middleware.annotations().get(UPDATE) else {
        if status.has_condition("Updating")
            && status.observed_generation() == api::generation(middleware)
        {
            // The update was cancelled, so the existing state is valid again.
            status.mark_available();
        }
        status.remove_condition("Updating");
        return Ok(Outcome::NotRequested);
    };
    match package(platform, api::label(middleware, COMPONENT), version).await? {
        Ok(package) => {
            status.fields.insert("state".into(), json!("Updating"));
            status.write(middlewares, middleware).await?;
            let mut patch = json!({
                "metadata": {
                    "labels": {PACKAGE_NAME: package, PACKAGE_VERSION: version},
                    "annotations": {UPDATE: null, BASELINE: null},
                },
            });
            if let Some(baseline) = middleware.annotations().get(BASELINE) {
                patch["spec"] = json!({"baseline": baseline});
            }
            let updated = middlewares
                .patch(&middleware.name_any(), &PatchParams::default(), &Patch::Merge(patch))
                .await?;
            status.remove_condition("Updating");
            Ok(Outcome::Updated(Box::new(updated)))
        }
        Err(message) => {
            let labels = format!(
                "{COMPONENT}={},{PACKAGE_VERSION}={version}",
                api::label(middleware, COMPONENT)
            );
            if platform
                .secrets()
                .list_metadata(&ListParams::default().labels(&labels))
                .await?
                .items
                .is_empty()
            {
                status.mark_failed("Updating", &message);
            } else {
                // OpenSaola waits for a disabled package without reporting a failure.
                status.fields.insert("state".into(), json!("Updating"));
                status.mark_succeeded("Updating");
            }
            platform
                .publish_event(
                    middleware,
                    &api::kind("Middleware"),
                    EventType::Warning,
                    "UpgradeFailed",
                    message,
                )
                .await;
            Ok(Outcome::Stuck(RETRY_DELAY))
        }
    }
}

/// Returns the name of the only enabled package with this component and version, or OpenSaola's
/// error message.
pub async fn package(
    platform: &Platform,
    component: &str,
    version: &str,
) -> Result<Result<String, String>, OperatorError> {
    let labels = ListParams::default()
        .labels(&format!("{COMPONENT}={component},{PACKAGE_VERSION}={version},{ENABLED}=true"));
    let secrets = platform.secrets().list(&labels).await?.items;
    match secrets.as_slice() {
        [secret] => Ok(Ok(secret.name_any())),
        other => Ok(Err(format!(
            "failed to get new package: expected 1 package but got {}",
            other.len()
        ))),
    }
}
