//! The two self-reviews that any Kubernetes identity may request: `SelfSubjectAccessReview` for one
//! permission, and `SelfSubjectRulesReview` for all rules in a namespace.

use k8s_openapi::api::authorization::v1::{
    ResourceAttributes, ResourceRule, SelfSubjectAccessReview, SelfSubjectAccessReviewSpec,
    SelfSubjectRulesReview, SelfSubjectRulesReviewSpec,
};
use kube::{Api, Client, api::PostParams};
use menagerie_model::Permission;
use tracing::debug;

use crate::write;

/// Checks a permission in a namespace, or cluster-wide. Returns `None` if the request fails.
pub(super) async fn is_allowed(
    client: &Client,
    permission: &Permission,
    namespace: Option<&str>,
) -> Option<bool> {
    let api: Api<SelfSubjectAccessReview> = Api::all(client.clone());
    let response =
        send(api.create(&PostParams::default(), &access_review(permission, namespace))).await?;
    response.status.map(|status| status.allowed)
}

pub(crate) fn access_review(
    permission: &Permission,
    namespace: Option<&str>,
) -> SelfSubjectAccessReview {
    let (resource, subresource) = match permission.resource.split_once('/') {
        Some((resource, subresource)) => (resource, Some(subresource.to_owned())),
        None => (&*permission.resource, None),
    };
    let attributes = ResourceAttributes {
        namespace: namespace.map(str::to_owned),
        verb: Some(permission.verb.to_string()),
        group: Some(permission.group.to_string()),
        resource: Some(resource.to_owned()),
        subresource,
        ..ResourceAttributes::default()
    };
    let spec = SelfSubjectAccessReviewSpec {
        resource_attributes: Some(attributes),
        ..SelfSubjectAccessReviewSpec::default()
    };
    SelfSubjectAccessReview { spec, ..SelfSubjectAccessReview::default() }
}

pub(super) struct Rules(Vec<ResourceRule>);

/// Fetches the rules of a namespace. Returns `None` if the request fails, and `Some(None)` if the
/// API server's list is incomplete.
pub(super) async fn fetch_rules(client: &Client, namespace: &str) -> Option<Option<Rules>> {
    let spec = SelfSubjectRulesReviewSpec { namespace: Some(namespace.to_owned()) };
    let review = SelfSubjectRulesReview { spec, ..SelfSubjectRulesReview::default() };
    let api: Api<SelfSubjectRulesReview> = Api::all(client.clone());
    let status = send(api.create(&PostParams::default(), &review)).await?.status?;
    Some((!status.incomplete).then_some(Rules(status.resource_rules)))
}

impl Rules {
    /// Returns whether a rule grants the permission on every object of its kind.
    pub(super) fn allows(&self, permission: &Permission) -> bool {
        self.0.iter().any(|rule| {
            let covers_all_objects = rule.resource_names.as_ref().is_none_or(Vec::is_empty);
            covers_all_objects
                && covers(&rule.verbs, &permission.verb)
                && covers(rule.api_groups.as_deref().unwrap_or_default(), &permission.group)
                && covers(rule.resources.as_deref().unwrap_or_default(), &permission.resource)
        })
    }
}

fn covers(list: &[String], value: &str) -> bool {
    list.iter().any(|item| item == "*" || item == value)
}

async fn send<T>(request: impl Future<Output = kube::Result<T>>) -> Option<T> {
    let response = write::with_timeout("Menagerie's permissions".into(), request).await;
    response
        .inspect_err(|error| debug!(error = %error, "could not check Kubernetes permissions"))
        .ok()
}
