//! The two self-reviews that any Kubernetes identity may request: `SelfSubjectAccessReview` for one permission, and
//! `SelfSubjectRulesReview` for all rules in a namespace.

use k8s_openapi::api::authorization::v1::{
    ResourceAttributes, ResourceRule, SelfSubjectAccessReview, SelfSubjectAccessReviewSpec, SelfSubjectRulesReview,
    SelfSubjectRulesReviewSpec,
};
use kube::{Api, Client, api::PostParams};
use menagerie_model::Permission;
use tracing::debug;

use crate::write;

/// Checks a permission in a namespace, or cluster-wide. Returns `None` if the request fails.
pub(super) async fn one(client: &Client, permission: &Permission, namespace: Option<&str>) -> Option<bool> {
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
    let spec = SelfSubjectAccessReviewSpec { resource_attributes: Some(attributes), ..SelfSubjectAccessReviewSpec::default() };
    let review = SelfSubjectAccessReview { spec, ..SelfSubjectAccessReview::default() };
    let api: Api<SelfSubjectAccessReview> = Api::all(client.clone());
    let answer = heard(api.create(&PostParams::default(), &review)).await?;
    answer.status.map(|status| status.allowed)
}

/// The rules of a namespace.
pub(super) struct Given(Vec<ResourceRule>);

/// Fetches the rules of a namespace. Returns `None` if the request fails, and `Some(None)` if the API server's list is incomplete.
pub(super) async fn within(client: &Client, namespace: &str) -> Option<Option<Given>> {
    let spec = SelfSubjectRulesReviewSpec { namespace: Some(namespace.to_owned()) };
    let review = SelfSubjectRulesReview { spec, ..SelfSubjectRulesReview::default() };
    let api: Api<SelfSubjectRulesReview> = Api::all(client.clone());
    let status = heard(api.create(&PostParams::default(), &review)).await?.status?;
    Some((!status.incomplete).then_some(Given(status.resource_rules)))
}

impl Given {
    /// Returns whether a rule grants the permission on every object of its kind.
    pub(super) fn gives(&self, permission: &Permission) -> bool {
        let has = |list: &Option<Vec<String>>, wanted: &str| list.iter().flatten().any(|item| item == "*" || item == wanted);
        let every_object = |rule: &ResourceRule| rule.resource_names.iter().flatten().next().is_none();
        self.0.iter().any(|rule| {
            let verb = rule.verbs.iter().any(|verb| verb == "*" || *verb == permission.verb);
            verb && has(&rule.api_groups, &permission.group) && has(&rule.resources, &permission.resource) && every_object(rule)
        })
    }
}

async fn heard<T>(asked: impl Future<Output = kube::Result<T>>) -> Option<T> {
    let answer = write::within("Menagerie's permissions".into(), asked).await;
    answer.inspect_err(|error| debug!(error = %error, "could not check Kubernetes permissions")).ok()
}
