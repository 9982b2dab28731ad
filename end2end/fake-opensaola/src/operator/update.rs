//! Handles the `middleware.cn/update` annotation of an operator.
//!
//! If the version is missing, the controller waits without emitting an event, and eventually drops the request.

use kube::{
    Api, ResourceExt,
    api::{Patch, PatchParams},
    core::DynamicObject,
};
use serde_json::json;

use crate::{
    api::{self, BASELINE, COMPONENT, PACKAGE_NAME, PACKAGE_VERSION, UPDATE},
    middleware::package_of_version,
    platform::{OperatorError, Platform},
    status::Status,
};

/// How long to wait for a missing package.
const PACKAGE_TIMEOUT_S: i64 = 50;

/// Returns the operator with the new package, or with the old one after the timeout. Returns `None` while waiting.
pub async fn reconcile(
    platform: &Platform,
    operators: &Api<DynamicObject>,
    operator: &DynamicObject,
    version: &str,
    status: &mut Status,
) -> Result<Option<DynamicObject>, OperatorError> {
    let missing = match package_of_version(platform, api::label(operator, COMPONENT), version).await? {
        Ok(package) => return switch_package(operators, operator, &package, version).await.map(Some),
        Err(missing) => missing,
    };
    let waited_s =
        status.mark_pending("Updating", &format!("waiting for upgrade target package to be ready: version={version}, reason={missing}"));
    if waited_s < PACKAGE_TIMEOUT_S {
        status.fields.insert("state".into(), json!("Updating"));
        status.write(operators, operator).await?;
        return Ok(None);
    }
    let patch = json!({"metadata": {"annotations": {UPDATE: null}}});
    Ok(Some(operators.patch(&operator.name_any(), &PatchParams::default(), &Patch::Merge(patch)).await?))
}

/// Moves the operator to the new package. Like the real OpenSaola, this discards any overrides in `spec.deployment`.
async fn switch_package(
    operators: &Api<DynamicObject>,
    operator: &DynamicObject,
    package: &str,
    version: &str,
) -> Result<DynamicObject, OperatorError> {
    let baseline = operator.annotations().get(BASELINE).map_or(api::text(operator, "/spec/baseline"), String::as_str);
    let patch = json!({"metadata": {"labels": {PACKAGE_NAME: package, PACKAGE_VERSION: version}, "annotations": {UPDATE: null}},
        "spec": {"baseline": baseline, "deployment": null}});
    Ok(operators.patch(&operator.name_any(), &PatchParams::default(), &Patch::Merge(patch)).await?)
}
