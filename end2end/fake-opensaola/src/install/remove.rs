//! Removal of a package and its objects.

use std::time::Duration;

use k8s_openapi::api::core::v1::Secret;
use kube::{
    Api, ResourceExt,
    api::{DeleteParams, ListParams},
    core::DynamicObject,
};
use serde_json::json;

use super::{apply_package, patch_metadata};
use crate::{
    api::{self, ENABLED, PACKAGE_NAME},
    package::Package,
    platform::{OperatorError, Platform},
};

/// The kinds of the objects that a package installs.
pub const KINDS: [&str; 4] = [
    "MiddlewareBaseline",
    "MiddlewareOperatorBaseline",
    "MiddlewareActionBaseline",
    "MiddlewareConfiguration",
];

/// Deletes the objects that a package installed.
pub async fn delete_objects(platform: &Platform, name: &str) -> Result<(), OperatorError> {
    for kind in KINDS {
        let objects = api::objects(&platform.client, "", &api::kind(kind));
        objects
            .delete_collection(
                &DeleteParams::default(),
                &ListParams::default().labels(&format!("{PACKAGE_NAME}={name}")),
            )
            .await?;
    }
    // Deleted objects must be gone before others with the same names are created.
    tokio::time::sleep(Duration::from_millis(100)).await;
    Ok(())
}

/// Uninstalls a package, unless an object is still labelled with its name.
///
/// The uninstall annotation is removed in both cases. The `MiddlewarePackage` remains, labelled as
/// enabled.
pub async fn uninstall(platform: &Platform, secret: &Secret) -> Result<(), OperatorError> {
    let name = secret.name_any();
    let mut users = Vec::new();
    for kind in ["Middleware", "MiddlewareOperator"] {
        let selector = ListParams::default().labels(&format!("{PACKAGE_NAME}={name}"));
        let objects: Api<DynamicObject> = api::objects(&platform.client, "", &api::kind(kind));
        users.extend(objects.list(&selector).await?.items.iter().map(|user| {
            format!("{kind} {}/{}", user.namespace().unwrap_or_default(), user.name_any())
        }));
    }
    if !users.is_empty() {
        let error = format!("package {name} is in use by {}", users.join(", "));
        return patch_metadata(
            platform,
            &name,
            json!({
                "annotations": {
                    "middleware.cn/uninstall": null,
                    "middleware.cn/uninstallError": error,
                },
            }),
        )
        .await;
    }
    apply_package(platform, &name, &Package::from_secret(secret)?, "true").await?;
    delete_objects(platform, &name).await?;
    patch_metadata(
        platform,
        &name,
        json!({
            "labels": {ENABLED: "false"},
            "annotations": {"middleware.cn/uninstall": null, "middleware.cn/uninstallError": null},
        }),
    )
    .await
}

/// Deletes an object if it exists.
pub async fn delete(objects: &Api<DynamicObject>, name: &str) -> Result<(), OperatorError> {
    match objects.delete(name, &DeleteParams::default()).await {
        Err(kube::Error::Api(status)) if status.code == 404 => Ok(()),
        result => Ok(result.map(drop)?),
    }
}
