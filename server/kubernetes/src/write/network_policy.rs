//! Opens a port in the NetworkPolicy that Menagerie created with an ensemble.

use k8s_openapi::{
    api::networking::v1::NetworkPolicy, apimachinery::pkg::util::intstr::IntOrString,
};
use kube::{Api, api::Patch};
use menagerie_model::EnsembleName;
use serde_json::json;

use super::{WriteError, is_part_of, patch_params, with_timeout};
use crate::{Cluster, MANAGE_NETWORK_POLICY};

impl Cluster {
    /// Admits every pod to the port, unless a rule names it already. Does nothing if the ensemble
    /// has no such policy.
    pub(crate) async fn admit_port(
        &self,
        name: &EnsembleName,
        port: u16,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        // Without this permission, Menagerie can't have created a NetworkPolicy.
        if !self.missing_permissions(MANAGE_NETWORK_POLICY, &name.namespace).is_empty() {
            return Ok(());
        }
        let policies: Api<NetworkPolicy> = Api::namespaced(self.client.clone(), &name.namespace);
        let object = format!("NetworkPolicy {}", name.name);
        let policy = with_timeout(object.clone(), policies.get_opt(&name.name)).await?;
        let Some(policy) = policy.filter(|policy| is_part_of(&policy.metadata, &name.name)) else {
            return Ok(());
        };
        let rules = policy.spec.and_then(|spec| spec.ingress).unwrap_or_default();
        if rules
            .iter()
            .flat_map(|rule| rule.ports.iter().flatten())
            .any(|open| open.port == Some(IntOrString::Int(port.into())))
        {
            return Ok(());
        }
        let rules: Vec<_> = rules
            .iter()
            .map(|rule| json!(rule))
            .chain([json!({"ports": [{"protocol": "TCP", "port": port}]})])
            .collect();
        let patch = json!({
            "metadata": {"resourceVersion": policy.metadata.resource_version},
            "spec": {"ingress": rules},
        });
        with_timeout(
            object,
            policies.patch_metadata(&name.name, &patch_params(dry_run), &Patch::Merge(&patch)),
        )
        .await
        .map(drop)
    }
}
