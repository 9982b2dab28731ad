//! Handles the `middleware.cn/update` annotation, which moves an existing object to another package version without a new generation.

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
    platform::{Platform, Trouble},
    status::Status,
};

/// The interval of OpenSaola's event about a missing package.
const AGAIN: Duration = Duration::from_secs(5);

pub enum Outcome {
    NotAsked,
    /// The updated object, with the labels of the new package.
    Made(Box<DynamicObject>),
    Stuck(Duration),
}

pub async fn follow(
    platform: &Platform,
    middlewares: &Api<DynamicObject>,
    middleware: &DynamicObject,
    status: &mut Status,
) -> Result<Outcome, Trouble> {
    let Some(version) = middleware.annotations().get(UPDATE) else {
        if status.has("Updating") && status.observed() == api::generation(middleware) {
            // The update was cancelled, so the existing state is valid again.
            status.available();
        }
        status.without("Updating");
        return Ok(Outcome::NotAsked);
    };
    match package(platform, api::label(middleware, COMPONENT), version).await? {
        Ok(package) => {
            status.now.insert("state".into(), json!("Updating"));
            status.write(middlewares, middleware).await?;
            let mut change = json!({"metadata": {"labels": {PACKAGE_NAME: package, PACKAGE_VERSION: version}, "annotations": {UPDATE: null, BASELINE: null}}});
            if let Some(baseline) = middleware.annotations().get(BASELINE) {
                change["spec"] = json!({"baseline": baseline});
            }
            let updated = middlewares.patch(&middleware.name_any(), &PatchParams::default(), &Patch::Merge(change)).await?;
            status.without("Updating");
            Ok(Outcome::Made(Box::new(updated)))
        }
        Err(message) => {
            let labels = format!("{COMPONENT}={},{PACKAGE_VERSION}={version}", api::label(middleware, COMPONENT));
            if platform.secrets().list_metadata(&ListParams::default().labels(&labels)).await?.items.is_empty() {
                status.failed("Updating", &message);
            } else {
                // OpenSaola waits for a disabled package without reporting a failure.
                status.now.insert("state".into(), json!("Updating"));
                status.succeeded("Updating");
            }
            platform.tell(middleware, &api::kind("Middleware"), EventType::Warning, "UpgradeFailed", message).await;
            Ok(Outcome::Stuck(AGAIN))
        }
    }
}

/// Returns the name of the only enabled package with this component and version, or OpenSaola's error message.
pub async fn package(platform: &Platform, component: &str, version: &str) -> Result<Result<String, String>, Trouble> {
    let labels = ListParams::default().labels(&format!("{COMPONENT}={component},{PACKAGE_VERSION}={version},{ENABLED}=true"));
    let found = platform.secrets().list(&labels).await?.items;
    match found.as_slice() {
        [one] => Ok(Ok(one.name_any())),
        other => Ok(Err(format!("failed to get new package: expected 1 package but got {}", other.len()))),
    }
}
