//! The annotation `middleware.cn/update` of an operator. A version that is not there is waited for, no event tells of it, and after a while it is forgotten.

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

/// For so long a package may be missing.
const PATIENCE_S: i64 = 50;

/// The operator with the new package, or as it was once the update is given up; `None` while it waits.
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

/// What somebody wrote into `spec.deployment` is lost on the way: so it was seen.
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
