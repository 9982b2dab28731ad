//! Writes rendered objects of any kind.

use kube::{
    Api,
    api::{Patch, PatchParams, PostParams},
    core::{ApiResource, DynamicObject, GroupVersionKind},
};
use serde_json::Value;

use crate::{
    api,
    platform::{OperatorError, Platform},
};

/// Returns the API for the object's kind and namespace, and the object's name.
pub fn locate(platform: &Platform, object: &Value) -> (Api<DynamicObject>, String) {
    let text = |path: &str| object.pointer(path).and_then(Value::as_str).unwrap_or_default();
    let (group, version) = text("/apiVersion").split_once('/').unwrap_or(("", text("/apiVersion")));
    let kind = ApiResource::from_gvk(&GroupVersionKind::gvk(group, version, text("/kind")));
    (
        api::objects(&platform.client, text("/metadata/namespace"), &kind),
        text("/metadata/name").to_owned(),
    )
}

/// Writes the object with a forced server-side apply.
pub async fn force_apply(platform: &Platform, object: &Value) -> Result<(), OperatorError> {
    let (objects, name) = locate(platform, object);
    objects
        .patch(&name, &PatchParams::apply(api::APPLY_MANAGER).force(), &Patch::Apply(object))
        .await?;
    Ok(())
}

/// Creates the object as `CREATE_MANAGER`, or force-applies it as `APPLY_MANAGER` if it exists.
/// Both field managers then own it.
pub async fn create_or_apply(platform: &Platform, object: &Value) -> Result<(), OperatorError> {
    let (objects, _) = locate(platform, object);
    let parsed: DynamicObject = serde_json::from_value(object.clone())
        .map_err(|error| OperatorError::Message(error.to_string()))?;
    match objects
        .create(
            &PostParams {
                field_manager: Some(api::CREATE_MANAGER.into()),
                ..PostParams::default()
            },
            &parsed,
        )
        .await
    {
        Err(kube::Error::Api(status)) if status.code == 409 => force_apply(platform, object).await,
        result => Ok(result.map(drop)?),
    }
}

pub async fn create_if_missing(platform: &Platform, object: &Value) -> Result<(), OperatorError> {
    let (objects, _) = locate(platform, object);
    let object: DynamicObject = serde_json::from_value(object.clone())
        .map_err(|error| OperatorError::Message(error.to_string()))?;
    match objects.create(&PostParams::default(), &object).await {
        Err(kube::Error::Api(status)) if status.code == 409 => Ok(()),
        result => Ok(result.map(drop)?),
    }
}
