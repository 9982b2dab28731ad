//! Reads requests from the audit log of the test node's API server.

use std::collections::BTreeSet;

use menagerie_model::Permission;
use serde::Deserialize;

use super::environment::kubeconfig;

/// Menagerie's identity in all tests, from `service-account.yaml`.
pub const SERVICE_ACCOUNT: &str = "system:serviceaccount:menagerie:menagerie";

/// A request as the API server logged it.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct AuditedRequest {
    user: User,
    verb: String,
    #[serde(rename = "requestURI")]
    pub uri: String,
    object_ref: Option<ObjectRef>,
    response_status: Option<ResponseStatus>,
    #[serde(default)]
    annotations: Annotations,
}

#[derive(Debug, Deserialize)]
struct User {
    username: String,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct ObjectRef {
    #[serde(default)]
    resource: String,
    #[serde(default)]
    subresource: String,
    #[serde(default)]
    api_group: String,
}

#[derive(Debug, Deserialize)]
struct ResponseStatus {
    #[serde(default)]
    code: u16,
}

#[derive(Debug, Default, Deserialize)]
struct Annotations {
    #[serde(default, rename = "authorization.k8s.io/decision")]
    decision: String,
}

impl AuditedRequest {
    /// Returns all requests made by this user.
    pub fn by_user(user: &str) -> Vec<Self> {
        let dir = kubeconfig().with_file_name("log");
        let files = std::fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().path());
        let logs =
            files.filter(|path| path.file_name().unwrap().to_string_lossy().starts_with("audit"));
        let lines = logs.map(|path| std::fs::read_to_string(path).unwrap()).collect::<String>();
        // The last line may be half written.
        lines
            .lines()
            .filter_map(|line| serde_json::from_str::<Self>(line).ok())
            .filter(|request| request.user.username == user)
            .collect()
    }

    /// Returns whether authorisation denied the request.
    pub fn is_forbidden(&self) -> bool {
        self.annotations.decision == "forbid"
    }

    /// Returns the permissions that the request needed: none for a non-resource request, and two
    /// for a server-side apply that created an object.
    pub fn permissions(&self) -> BTreeSet<Permission> {
        let Some(object) = &self.object_ref else { return BTreeSet::new() };
        let resource = match object.subresource.as_str() {
            "" => object.resource.clone(),
            subresource => format!("{}/{subresource}", object.resource),
        };
        let permission = |verb: &str| Permission {
            verb: verb.to_owned().into(),
            group: object.api_group.clone().into(),
            resource: resource.clone().into(),
        };
        let created = self.verb == "patch"
            && self.response_status.as_ref().is_some_and(|status| status.code == 201);
        [permission(&self.verb)].into_iter().chain(created.then(|| permission("create"))).collect()
    }
}
