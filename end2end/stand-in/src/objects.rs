//! Writes rendered objects of any kind.

use kube::{
    Api,
    api::{Patch, PatchParams, PostParams},
    core::{ApiResource, DynamicObject, GroupVersionKind},
};
use serde_json::Value;

use crate::{
    api,
    platform::{Platform, Trouble},
};

/// Returns the API for the object's kind and namespace, and the object's name.
pub fn place(platform: &Platform, object: &Value) -> (Api<DynamicObject>, String) {
    let text = |path: &str| object.pointer(path).and_then(Value::as_str).unwrap_or_default();
    let (group, version) = text("/apiVersion").split_once('/').unwrap_or(("", text("/apiVersion")));
    let kind = ApiResource::from_gvk(&GroupVersionKind::gvk(group, version, text("/kind")));
    (api::objects(&platform.client, text("/metadata/namespace"), &kind), text("/metadata/name").to_owned())
}

/// Writes the object with a forced server-side apply.
pub async fn put(platform: &Platform, object: &Value) -> Result<(), Trouble> {
    let (objects, name) = place(platform, object);
    objects.patch(&name, &PatchParams::apply(api::APPLIES).force(), &Patch::Apply(object)).await?;
    Ok(())
}

/// Creates the object as `manager`, or force-applies it if it exists. From the second call on, both field managers own it.
pub async fn put_by_name(platform: &Platform, object: &Value) -> Result<(), Trouble> {
    let (objects, _) = place(platform, object);
    let whole: DynamicObject = serde_json::from_value(object.clone()).map_err(|error| Trouble::Said(error.to_string()))?;
    match objects.create(&PostParams { field_manager: Some(api::CREATES.into()), ..PostParams::default() }, &whole).await {
        Err(kube::Error::Api(status)) if status.code == 409 => put(platform, object).await,
        answer => Ok(answer.map(drop)?),
    }
}

pub async fn make(platform: &Platform, object: &Value) -> Result<(), Trouble> {
    let (objects, _) = place(platform, object);
    let object: DynamicObject = serde_json::from_value(object.clone()).map_err(|error| Trouble::Said(error.to_string()))?;
    match objects.create(&PostParams::default(), &object).await {
        Err(kube::Error::Api(status)) if status.code == 409 => Ok(()),
        answer => Ok(answer.map(drop)?),
    }
}
