//! The NetworkPolicy: the client and metrics ports are open to all, the quorum ports to members,
//! and the AdminServer to members and Menagerie.
//!
//! Unless members authenticate each other, anything that reached the quorum ports could join.
//! Port-forwards and kubelet probes are never blocked.

use menagerie_model::ensemble::security::TLS_PORT;
use serde_json::{Value, json};

use super::Bundle;
use crate::metrics::{METRICS_PORT, metrics_switch};

/// The origin of Menagerie's connections to members.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum PollSource {
    /// A pod in this namespace.
    Namespace(String),
    /// Outside the cluster, using a port-forward if there is no direct route.
    #[default]
    PortForward,
    /// Outside the cluster, by pod address only. Such traffic can't be distinguished from any
    /// other.
    Anywhere,
}

pub(super) fn body(bundle: &Bundle, poller: &PollSource) -> Value {
    let members = json!({"podSelector": {"matchLabels": bundle.selector()}});
    let admin_rule = match poller {
        PollSource::Namespace(namespace) => {
            let menagerie = json!({
                "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}},
            });
            json!({"ports": ports(&[8080]), "from": [members, menagerie]})
        }
        PollSource::PortForward => json!({"ports": ports(&[8080]), "from": [members]}),
        PollSource::Anywhere => json!({"ports": ports(&[8080])}),
    };
    let mut open = vec![2181];
    if bundle.spec.security.tls.is_some() {
        open.push(TLS_PORT);
    }
    if metrics_switch(&bundle.spec.settings) == Some(true) {
        open.push(METRICS_PORT);
    }
    json!({
        "spec": {
            "podSelector": {"matchLabels": bundle.selector()},
            "policyTypes": ["Ingress"],
            "ingress": [
                {"ports": ports(&open)},
                {"ports": ports(&[2888, 3888]), "from": [members]},
                admin_rule,
            ],
        },
    })
}

fn ports(ports: &[u16]) -> Vec<Value> {
    ports.iter().map(|port| json!({"protocol": "TCP", "port": port})).collect()
}

#[cfg(test)]
mod tests {
    use menagerie_model::EnsembleName;

    use super::{super::tests::spec, *};

    /// Evaluates the policy as Kubernetes would, for a connection from a pod with these labels.
    fn reaches(policy: &Value, (namespace, labels): (&str, &Value), port: u16) -> bool {
        let selects = |selector: &Value, labels: &Value| {
            selector["matchLabels"]
                .as_object()
                .unwrap()
                .iter()
                .all(|(key, value)| labels.get(key) == Some(value))
        };
        let is_from = |peer: &Value| match (&peer["namespaceSelector"], &peer["podSelector"]) {
            (Value::Null, pods) => namespace == "prod" && selects(pods, labels),
            (namespaces, Value::Null) => {
                selects(namespaces, &json!({"kubernetes.io/metadata.name": namespace}))
            }
            _ => unreachable!("no rule has both"),
        };
        policy["spec"]["ingress"].as_array().unwrap().iter().any(|rule| {
            let is_open =
                rule["ports"].as_array().unwrap().iter().any(|open| open["port"] == json!(port));
            is_open && rule["from"].as_array().is_none_or(|from| from.iter().any(is_from))
        })
    }

    #[test]
    fn policy_opens_only_the_ports_each_peer_needs() {
        let ensemble = EnsembleName::new("alpha", "prod", "zk-new");
        let spec = spec();
        let bundle = Bundle { ensemble: &ensemble, spec: &spec };
        let member = json!(bundle.labels());
        let other =
            json!({"app.kubernetes.io/name": "zookeeper", "app.kubernetes.io/instance": "zk-old"});
        let no_labels = json!({});
        let open = |poller: PollSource, from: (&str, &Value)| {
            [2181, 2888, 3888, 8080].map(|port| reaches(&body(&bundle, &poller), from, port))
        };
        let inside = || PollSource::Namespace("menagerie".into());
        for (poller, from, ports) in [
            (inside(), ("prod", &member), [true; 4]),
            (inside(), ("prod", &other), [true, false, false, false]),
            (inside(), ("shop", &member), [true, false, false, false]),
            (inside(), ("menagerie", &no_labels), [true, false, false, true]),
            (PollSource::PortForward, ("menagerie", &no_labels), [true, false, false, false]),
            (PollSource::Anywhere, ("prod", &no_labels), [true, false, false, true]),
        ] {
            assert_eq!(open(poller.clone(), from), ports, "{from:?} with {poller:?}");
        }
    }
}
