//! The NetworkPolicy: the client port is open to all, the quorum ports to members, and the AdminServer to members and Menagerie.
//!
//! Members don't authenticate each other, so anything that reached the quorum ports could join. Port-forwards and kubelet probes are never
//! blocked.

use serde_json::{Value, json};

use super::Names;

/// The origin of Menagerie's connections to members.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Asker {
    /// A pod in this namespace.
    Namespace(String),
    /// Outside the cluster, using a port-forward if there is no direct route.
    #[default]
    Forward,
    /// Outside the cluster, by pod address only. Such traffic can't be distinguished from any other.
    Anywhere,
}

pub(super) fn body(names: &Names, asker: &Asker) -> Value {
    let members = || json!({"podSelector": {"matchLabels": names.selector()}});
    let ports = |ports: &[u16]| -> Vec<Value> { ports.iter().map(|port| json!({"protocol": "TCP", "port": port})).collect() };
    let asks = match asker {
        Asker::Namespace(namespace) => {
            let own = json!({"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}}});
            json!({"ports": ports(&[8080]), "from": [members(), own]})
        }
        Asker::Forward => json!({"ports": ports(&[8080]), "from": [members()]}),
        Asker::Anywhere => json!({"ports": ports(&[8080])}),
    };
    json!({"spec": {
        "podSelector": {"matchLabels": names.selector()},
        "policyTypes": ["Ingress"],
        "ingress": [{"ports": ports(&[2181])}, {"ports": ports(&[2888, 3888]), "from": [members()]}, asks],
    }})
}

#[cfg(test)]
mod tests {
    use menagerie_model::EnsembleName;

    use super::{super::tests::spec, *};

    /// Evaluates the policy as Kubernetes would, for a connection from a pod with these labels.
    fn reaches(policy: &Value, (namespace, labels): (&str, &Value), port: u16) -> bool {
        let picks = |selector: &Value, labels: &Value| {
            selector["matchLabels"].as_object().unwrap().iter().all(|(key, value)| labels.get(key) == Some(value))
        };
        let is_from = |peer: &Value| match (&peer["namespaceSelector"], &peer["podSelector"]) {
            (Value::Null, pods) => namespace == "prod" && picks(pods, labels),
            (spaces, Value::Null) => picks(spaces, &json!({"kubernetes.io/metadata.name": namespace})),
            _ => unreachable!("no rule has both"),
        };
        policy["spec"]["ingress"].as_array().unwrap().iter().any(|rule| {
            let is_open = rule["ports"].as_array().unwrap().iter().any(|open| open["port"] == json!(port));
            is_open && rule["from"].as_array().is_none_or(|from| from.iter().any(is_from))
        })
    }

    #[test]
    fn policy_opens_only_the_ports_each_peer_needs() {
        let (ensemble, spec) = (EnsembleName::new("alpha", "prod", "zk-new"), spec());
        let names = Names { ensemble: &ensemble, spec: &spec };
        let member = json!(names.labels());
        let (other, none) = (json!({"app.kubernetes.io/name": "zookeeper", "app.kubernetes.io/instance": "zk-old"}), json!({}));
        let open = |asker: Asker, from: (&str, &Value)| [2181, 2888, 3888, 8080].map(|port| reaches(&body(&names, &asker), from, port));
        let inside = || Asker::Namespace("menagerie".into());
        for (asker, from, ports) in [
            (inside(), ("prod", &member), [true; 4]),
            (inside(), ("prod", &other), [true, false, false, false]),
            (inside(), ("shop", &member), [true, false, false, false]),
            (inside(), ("menagerie", &none), [true, false, false, true]),
            (Asker::Forward, ("menagerie", &none), [true, false, false, false]),
            (Asker::Anywhere, ("prod", &none), [true, false, false, true]),
        ] {
            assert_eq!(open(asker.clone(), from), ports, "{from:?} with {asker:?}");
        }
    }
}
