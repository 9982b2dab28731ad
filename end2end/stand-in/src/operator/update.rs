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
    platform::{Platform, Trouble},
    status::Status,
};

/// How long to wait for a missing package.
const PATIENCE_S: i64 = 50;

/// Returns the operator with the new package, or with the old one after the timeout. Returns `None` while waiting.
pub async fn follow(
    platform: &Platform,
    operators: &Api<DynamicObject>,
    operator: &DynamicObject,
    version: &str,
    status: &mut Status,
) -> Result<Option<DynamicObject>, Trouble> {
    let missing = match package_of_version(platform, api::label(operator, COMPONENT), version).await? {
        Ok(package) => return replaced(operators, operator, &package, version).await.map(Some),
        Err(missing) => missing,
    };
    let waited_s =
        status.waits("Updating", &format!("waiting for upgrade target package to be ready: version={version}, reason={missing}"));
    if waited_s < PATIENCE_S {
        status.now.insert("state".into(), json!("Updating"));
        status.write(operators, operator).await?;
        return Ok(None);
    }
    let change = json!({"metadata": {"annotations": {UPDATE: null}}});
    Ok(Some(operators.patch(&operator.name_any(), &PatchParams::default(), &Patch::Merge(change)).await?))
}

/// Moves the operator to the new package. Like the real OpenSaola, this discards any overrides in `spec.deployment`.
async fn replaced(
    operators: &Api<DynamicObject>,
    operator: &DynamicObject,
    package: &str,
    version: &str,
) -> Result<DynamicObject, Trouble> {
    let baseline = operator.annotations().get(BASELINE).map_or(api::text(operator, "/spec/baseline"), String::as_str);
    let change = json!({"metadata": {"labels": {PACKAGE_NAME: package, PACKAGE_VERSION: version}, "annotations": {UPDATE: null}},
        "spec": {"baseline": baseline, "deployment": null}});
    Ok(operators.patch(&operator.name_any(), &PatchParams::default(), &Patch::Merge(change)).await?)
}
