//! The package controller. It turns a Secret with the install annotation into a `MiddlewarePackage`
//! with its baselines, actions and configurations.

mod remove;

use std::sync::Arc;

use k8s_openapi::api::core::v1::Secret;
use kube::{
    Api, ResourceExt,
    api::{ListParams, Patch, PatchParams},
    core::DynamicObject,
    runtime::{events::EventType, watcher},
};
pub use remove::{KINDS, delete};
use serde_json::{Value, json};
use tokio::sync::mpsc::unbounded_channel;

use crate::{
    api::{self, ENABLED, PACKAGE_NAME, PACKAGE_VERSION},
    package::Package,
    platform::{OperatorError, Platform},
    queue,
    status::Status,
};

const PACKAGE_SELECTOR: &str = "middleware.cn/project in (opensaola, zeus-operator)";

pub async fn run(platform: &Platform) {
    let (keys, queued) = unbounded_channel();
    let config = watcher::Config::default().labels(PACKAGE_SELECTOR);
    let secrets = queue::watch(platform.secrets(), config, &keys, |secret: &Secret| {
        Some(api::key(secret.namespace().as_deref(), &secret.name_any()))
    });
    let work =
        queue::process(queued, async |_, name| reconcile(platform, name).await.map(|()| None));
    tokio::join!(secrets, work);
}

async fn reconcile(platform: &Platform, name: &str) -> Result<(), OperatorError> {
    let Some(secret) = platform.secrets().get_opt(name).await? else {
        // The Secret has no finalizer, so deleting it removes the package even if it is in use.
        return delete(&packages(platform), name).await;
    };
    if is_requested(&secret, "middleware.cn/uninstall") {
        return remove::uninstall(platform, &secret).await;
    }
    if !is_requested(&secret, "middleware.cn/install") {
        return Ok(());
    }
    // A package that fails to install keeps its install annotation and an empty digest. It is
    // therefore retried at every startup, which removes the enabled package each time.
    let metadata = match install(platform, &secret).await {
        Ok(()) => json!({
            "labels": {ENABLED: "true"},
            "annotations": {
                "middleware.cn/install": null,
                "middleware.cn/installError": null,
                "middleware.cn/installDigest": null,
            },
        }),
        Err(error) => {
            json!({
                "annotations": {
                    "middleware.cn/installError": error.to_string(),
                    "middleware.cn/installDigest": "",
                },
            })
        }
    };
    patch_metadata(platform, name, metadata).await
}

fn is_requested(secret: &Secret, annotation: &str) -> bool {
    secret.annotations().get(annotation).is_some_and(|value| value == "true")
}

/// Installs a package in the real operator's order: the enabled package is removed before the new
/// one is fully parsed.
async fn install(platform: &Platform, secret: &Secret) -> Result<(), OperatorError> {
    let name = secret.name_any();
    let package = Arc::new(Package::from_secret(secret)?);
    let owner = apply_package(platform, &name, &package, "false").await?;
    for other in platform
        .secrets()
        .list(&ListParams::default().labels(&format!(
            "{PACKAGE_SELECTOR},{ENABLED}=true,{}={}",
            api::COMPONENT,
            package.component
        )))
        .await?
    {
        if other.name_any() != name {
            patch_metadata(platform, &other.name_any(), json!({"labels": {ENABLED: null}})).await?;
        }
        remove::delete_objects(platform, &other.name_any()).await?;
    }
    for object in package.objects()? {
        create(platform, &owner, &package, object).await?;
    }
    platform.cache_package(&name, &package);
    Ok(())
}

/// Applies the `MiddlewarePackage`. Its state stays empty, and its `enabled` label keeps the
/// Secret's previous value.
async fn apply_package(
    platform: &Platform,
    name: &str,
    package: &Package,
    enabled: &str,
) -> Result<DynamicObject, OperatorError> {
    let kind = api::kind("MiddlewarePackage");
    let object = json!({
        "apiVersion": kind.api_version,
        "kind": kind.kind,
        "metadata": {
            "name": name,
            "labels": {
                api::COMPONENT: package.component,
                PACKAGE_NAME: name,
                PACKAGE_VERSION: package.version,
                ENABLED: enabled,
            },
        },
        "spec": {"name": package.component, "version": package.version},
    });
    let packages = packages(platform);
    let object = packages
        .patch(name, &PatchParams::apply(api::APPLY_MANAGER).force(), &Patch::Apply(object))
        .await?;
    let mut status = Status::from_object(&object);
    status.mark_succeeded("Checked");
    status.write(&packages, &object).await?;
    platform
        .publish_event(
            &object,
            &kind,
            EventType::Normal,
            "Published",
            format!("package {name} validated successfully"),
        )
        .await;
    Ok(object)
}

async fn create(
    platform: &Platform,
    owner: &DynamicObject,
    package: &Package,
    mut object: Value,
) -> Result<(), OperatorError> {
    let kind = api::kind(object["kind"].as_str().unwrap_or_default());
    let name = object["metadata"]["name"].as_str().unwrap_or_default().to_owned();
    object["metadata"]["labels"] = json!({
        api::COMPONENT: package.component,
        PACKAGE_NAME: owner.name_any(),
        PACKAGE_VERSION: package.version,
    });
    object["metadata"]["ownerReferences"] =
        json!([api::owner_reference(owner, &api::kind("MiddlewarePackage"))]);
    let objects = api::objects(&platform.client, "", &kind);
    let object = objects
        .patch(&name, &PatchParams::apply(api::APPLY_MANAGER).force(), &Patch::Apply(object))
        .await?;
    let mut status = Status::from_object(&object);
    status.mark_succeeded("Checked");
    status.mark_available();
    status.write(&objects, &object).await
}

async fn patch_metadata(
    platform: &Platform,
    name: &str,
    metadata: Value,
) -> Result<(), OperatorError> {
    platform
        .secrets()
        .patch(name, &PatchParams::default(), &Patch::Merge(json!({"metadata": metadata})))
        .await?;
    Ok(())
}

fn packages(platform: &Platform) -> Api<DynamicObject> {
    api::objects(&platform.client, "", &api::kind("MiddlewarePackage"))
}
