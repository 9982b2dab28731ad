//! Lets Prometheus find the members of Menagerie's own ensembles, while they run ZooKeeper's
//! Prometheus provider.

use k8s_openapi::api::core::v1::Service;
use kube::api::{ApiResource, GroupVersionKind};
use menagerie_model::{
    EnsembleName, Permission, Timestamp,
    actions::settings::{PROMETHEUS_PROVIDER, SettingChange, SettingKey},
    plan::DiffLine,
};
use serde_json::{Value, json};

use crate::{Cluster, WriteError, bundle::yaml_lines, mark, owned::Parent};

/// The provider's default port.
pub(crate) const METRICS_PORT: u16 = 7000;
const PORT_SETTING: &str = "metricsProvider.httpPort";
pub(crate) const MONITORING: &str = "monitoring.coreos.com";

/// Optional: without it, the metrics have only their Service.
pub const MANAGE_SERVICE_MONITORS: &[Permission] = &[
    Permission::new("get", MONITORING, "servicemonitors"),
    Permission::new("create", MONITORING, "servicemonitors"),
    Permission::new("delete", MONITORING, "servicemonitors"),
];

/// Returns whether the changes turn the provider on or off, or `None` if they leave it alone.
pub fn metrics_switch(changes: &[SettingChange]) -> Option<bool> {
    let change = changes.iter().find(|change| change.key == SettingKey::MetricsProvider)?;
    Some(change.after.as_deref() == Some(PROMETHEUS_PROVIDER))
}

impl Cluster {
    /// Creates or deletes the objects for the metrics. Returns the title and diff of each.
    pub async fn expose_metrics(
        &self,
        name: &EnsembleName,
        is_on: bool,
        now: Timestamp,
        dry_run: bool,
    ) -> Result<Vec<(String, Vec<DiffLine>)>, WriteError> {
        let objects = self.fetch_own_objects(name).await?;
        let (set, config_map) = objects
            .ok_or_else(|| WriteError::NotFound { object: format!("StatefulSet {}", name.name) })?;
        let parent = Parent::new(self, name, &set, &config_map, now);
        // An adopted ensemble may have brought another port.
        let port = config_map
            .data
            .as_ref()
            .and_then(|data| configured_port(data.get("zoo.cfg")?))
            .unwrap_or(METRICS_PORT);
        let objects = self.metrics_objects(&parent, port).await?;
        let mut writes = describe(name, &objects);
        if is_on {
            self.create_metrics_objects(&parent, objects, dry_run).await?;
            self.admit_port(name, port, dry_run).await?;
            return Ok(writes);
        }
        if !dry_run {
            for (resource, _) in objects.iter() {
                self.delete_owned(name, resource, &object_name(name)).await?;
            }
        }
        for line in writes.iter_mut().flat_map(|(_, lines)| lines) {
            if let DiffLine::Added(text) = line {
                *line = DiffLine::Removed(std::mem::take(text));
            }
        }
        Ok(writes)
    }

    /// Returns the kind and body of a Service and, if Menagerie can create one, of a
    /// ServiceMonitor.
    pub(crate) async fn metrics_objects(
        &self,
        parent: &Parent,
        port: u16,
    ) -> Result<Vec<(ApiResource, Value)>, WriteError> {
        // The members that don't serve are the ones to look at.
        let service = json!({"spec": {
            "clusterIP": "None",
            "publishNotReadyAddresses": true,
            "selector": parent.selector,
            "ports": [{"name": "metrics", "port": port, "targetPort": port}],
        }});
        let mut objects = vec![(ApiResource::erase::<Service>(&()), service)];
        let monitor =
            ApiResource::from_gvk(&GroupVersionKind::gvk(MONITORING, "v1", "ServiceMonitor"));
        if self.missing_permissions(MANAGE_SERVICE_MONITORS, &parent.ensemble.namespace).is_empty()
            && self.serves(&monitor).await?
        {
            let labels = json!({
                "app.kubernetes.io/instance": parent.ensemble.name,
                mark::MANAGED_BY: mark::MANAGER,
            });
            objects.push((monitor, json!({
                "spec": {"selector": {"matchLabels": labels}, "endpoints": [{"port": "metrics"}]},
            })));
        }
        Ok(objects)
    }

    pub(crate) async fn create_metrics_objects(
        &self,
        parent: &Parent,
        objects: Vec<(ApiResource, Value)>,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        for (resource, body) in objects {
            self.create_owned(parent, &resource, &object_name(&parent.ensemble), body, dry_run)
                .await?;
        }
        Ok(())
    }
}

/// Returns the title and content of each object, for review.
pub(crate) fn describe(
    name: &EnsembleName,
    objects: &[(ApiResource, Value)],
) -> Vec<(String, Vec<DiffLine>)> {
    objects
        .iter()
        .map(|(resource, body)| {
            (
                format!("{} {}/{}", resource.kind, name.namespace, object_name(name)),
                yaml_lines(body),
            )
        })
        .collect()
}

/// Bitnami's chart has a Service `NAME-metrics` of its own.
fn object_name(name: &EnsembleName) -> String {
    format!("{}-prometheus", name.name)
}

fn configured_port(zoo_cfg: &str) -> Option<u16> {
    let mut settings = zoo_cfg.lines().filter_map(|line| line.split_once(['=', ':']));
    settings.rfind(|(key, _)| key.trim() == PORT_SETTING)?.1.trim().parse().ok()
}
