//! The objects that an adopted StatefulSet gets. It keeps the Services, budget and NetworkPolicy
//! that it has.

use std::collections::BTreeMap;

use base64::{Engine as _, engine::general_purpose::STANDARD};
use k8s_openapi::api::{
    core::v1::{ConfigMap, Secret, Service},
    policy::v1::PodDisruptionBudget,
};
use kube::Resource;
use menagerie_model::{EnsembleName, Zxid, actions::settings::start_config_map, plan::DiffLine};
use serde_json::{Value, json};

use super::{
    BundleObject, budget_body, build_object, config_map, headless_service_body, secret, yaml_lines,
};
use crate::{Cluster, WriteError, mark, write::with_timeout};

/// The ConfigMap key from which `adopted.sh` reads the round. It is removed at the end.
pub(crate) const ROUND_KEY: &str = "adoption";
/// The ConfigMap key with the zxid that each volume must have reached in the first round.
pub(crate) const MIN_ZXID_KEY: &str = "min-zxid";
/// Compiled with `javac --release 8 -g:none -cp 'ZOOKEEPER/lib/*' LastZxid.java`.
const LAST_ZXID: &[u8] = include_bytes!("LastZxid.class");

pub(crate) struct AdoptedBundle {
    pub ensemble: EnsembleName,
    pub zoo_cfg: String,
    pub selector: BTreeMap<String, String>,
    pub needs_headless_service: bool,
    pub needs_budget: bool,
}

impl AdoptedBundle {
    /// Renders the objects for review, without the scripts, which are the same for every ensemble.
    pub fn writes(&self) -> Vec<(String, Vec<DiffLine>)> {
        let settings = self.zoo_cfg.lines().map(|line| DiffLine::Added(format!("  {line}")));
        let config = (
            self.config_map(Zxid(0)).display_name(),
            [DiffLine::Same("zoo.cfg:".into())].into_iter().chain(settings).collect(),
        );
        let others =
            [self.secret(secret::placeholder_body())].into_iter().chain(self.optional_objects());
        [config]
            .into_iter()
            .chain(others.map(|object| (object.display_name(), yaml_lines(&object.value))))
            .collect()
    }

    fn config_map(&self, min_zxid: Zxid) -> BundleObject {
        let mut body = config_map::body(true);
        body["data"]["zoo.cfg"] = json!(self.zoo_cfg);
        body["data"]["adopted.sh"] = json!(include_str!("adopted.sh"));
        body["data"]["LastZxid.java"] = json!(include_str!("LastZxid.java"));
        body["binaryData"]["LastZxid.class"] = json!(STANDARD.encode(LAST_ZXID));
        body["data"][ROUND_KEY] = json!("first-round");
        body["data"][MIN_ZXID_KEY] = json!(min_zxid.0.to_string());
        self.object::<ConfigMap>(&start_config_map(&self.ensemble.name), body)
    }

    fn secret(&self, body: Value) -> BundleObject {
        self.object::<Secret>(&mark::super_secret(&self.ensemble.name), body)
    }

    fn optional_objects(&self) -> impl Iterator<Item = BundleObject> {
        let name = &self.ensemble.name;
        let service = self.needs_headless_service.then(|| {
            let mut body = headless_service_body(&self.selector);
            // The pods keep their own port names.
            body["spec"]["ports"]
                .as_array_mut()
                .into_iter()
                .flatten()
                .for_each(|port| port["targetPort"] = port["port"].clone());
            self.object::<Service>(&format!("{name}-headless"), body)
        });
        service.into_iter().chain(
            self.needs_budget
                .then(|| self.object::<PodDisruptionBudget>(name, budget_body(&self.selector))),
        )
    }

    fn object<K: Resource<DynamicType = ()>>(&self, name: &str, body: Value) -> BundleObject {
        let metadata = json!({
            "name": name,
            "namespace": self.ensemble.namespace,
            "labels": {
                "app.kubernetes.io/name": "zookeeper",
                "app.kubernetes.io/instance": self.ensemble.name,
                mark::MANAGED_BY: mark::MANAGER,
            },
            "annotations": mark::annotations(mark::ADOPTED_BUNDLE),
        });
        build_object::<K>(name, self.ensemble.namespace.clone(), metadata, body)
    }
}

impl Cluster {
    /// Returns an object that has one of the bundle's names, and isn't from an earlier attempt.
    pub(crate) async fn taken_name(
        &self,
        bundle: &AdoptedBundle,
    ) -> Result<Option<String>, WriteError> {
        for object in [bundle.secret(Value::Null), bundle.config_map(Zxid(0))]
            .into_iter()
            .chain(bundle.optional_objects())
        {
            let existing = with_timeout(
                object.display_name(),
                self.api(&object).get_metadata_opt(&object.name),
            )
            .await?;
            if existing.is_some_and(|existing| !mark::is_adopted(&existing.metadata)) {
                return Ok(Some(object.display_name()));
            }
        }
        Ok(None)
    }

    pub(crate) async fn apply_adopted_bundle(
        &self,
        bundle: &AdoptedBundle,
        min_zxid: Zxid,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        self.ensure_secret(&bundle.secret(secret::body(&secret::generate_password())), dry_run)
            .await?;
        for object in [bundle.config_map(min_zxid)].into_iter().chain(bundle.optional_objects()) {
            self.apply(&object, dry_run).await?;
        }
        Ok(())
    }
}
