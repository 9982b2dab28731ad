//! Creates the ensembles that Menagerie doesn't, and deploys changes to one as Helm would.

use super::{Action, Kind, Runner};
use crate::ChaosResult;

const HELM_PATCH: &str = r#"{"metadata":{"annotations":{"meta.helm.sh/release-name":"zk"}},"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}"#;

impl Runner {
    pub fn apply_manifest(&mut self) -> ChaosResult {
        self.harness.node.kubectl_with_input("apply -f -", &self.manifest())?;
        if self.kind == Kind::Helm {
            self.harness
                .node
                .kubectl(&format!("patch -n {} statefulset/zk -p {HELM_PATCH}", self.namespace))?;
        }
        self.exists = true;
        Ok(())
    }

    /// Deploys what the action's operation waits for, if anything.
    pub fn deploy(&self, action: &Action) -> ChaosResult {
        let node = &self.harness.node;
        match (self.kind, action) {
            (Kind::Helm, Action::Upgrade(version)) => node
                .kubectl(&format!(
                    "set image -n {} statefulset/zk zookeeper=docker.io/local/zookeeper:{version}",
                    self.namespace
                ))
                .map(drop),
            (Kind::Helm, Action::Configure(connections)) => {
                let manifest = self
                    .manifest()
                    .replace("maxClientCnxns=0", &format!("maxClientCnxns={connections}"));
                let config_map = manifest.split("\n---\n").next().unwrap_or_default();
                node.kubectl_with_input("apply -f -", config_map).map(drop)
            }
            _ => Ok(()),
        }
    }

    fn manifest(&self) -> String {
        let image = format!("zookeeper:{}", self.kind.initial_version());
        include_str!("../../others.yaml")
            .replace("NAMESPACE", &self.namespace)
            .replace("zookeeper:3.9.7", &image)
    }
}
