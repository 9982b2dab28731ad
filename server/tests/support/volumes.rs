//! Volumes that can be expanded. The test clusters have no CSI driver, so a test reports the new
//! capacity in its place.

use k8s_openapi::api::storage::v1::StorageClass;
use kube::{
    Api,
    api::{Patch, PatchParams},
};
use menagerie_model::actions::{expand_volumes::VolumePurpose, intent::Intent};
use serde_json::{Value, json};

use super::{ensemble::TestEnsemble, operations::wait_until};

pub fn expand_to(storage: &str) -> Intent {
    Intent::ExpandVolumes { volume: VolumePurpose::Data, storage: storage.into() }
}

impl TestEnsemble {
    /// Creates a StorageClass that allows expansion, and returns its name.
    pub async fn expandable_class(&self) -> String {
        let name = "expandable";
        let class = json!({
            "apiVersion": "storage.k8s.io/v1",
            "kind": "StorageClass",
            "metadata": {"name": name},
            "provisioner": "kubernetes.io/host-path",
            "allowVolumeExpansion": true,
        });
        Api::<StorageClass>::all(self.client.clone())
            .patch(name, &PatchParams::apply("tests"), &Patch::Apply(class))
            .await
            .unwrap();
        name.into()
    }

    pub async fn requested_storage(&self, claim: &str) -> String {
        self.claims().get(claim).await.unwrap().spec.unwrap().resources.unwrap().requests.unwrap()["storage"].0.clone()
    }

    pub async fn wait_for_request(&self, claim: &str, storage: &str) {
        wait_until(&format!("{claim} requests {storage}"), 30, async || {
            self.requested_storage(claim).await == storage
        })
        .await;
    }

    pub async fn set_claim_status(&self, claim: &str, status: Value) {
        self.claims()
            .patch_status(claim, &PatchParams::default(), &Patch::Merge(json!({"status": status})))
            .await
            .unwrap();
    }

    /// Waits until the claims request `storage`, and reports it as their capacity.
    pub async fn finish_expansion(&self, claims: &[&str], storage: &str) {
        for claim in claims {
            self.wait_for_request(claim, storage).await;
            self.set_claim_status(
                claim,
                json!({"capacity": {"storage": storage}, "conditions": null}),
            )
            .await;
        }
    }
}
