//! Matches hosts in the committed configuration to pods, regardless of the server's ID and of what
//! created the pod.

/// The DNS names that refer to a pod.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HostNames {
    /// The pod's host name, which precedes the name of a headless Service.
    pub host: String,
    /// Services that select only this pod.
    pub services: Vec<String>,
}

impl HostNames {
    /// Returns whether `host` from a server list refers to this pod, given the pod's namespace and
    /// IP address.
    pub fn matches(&self, host: &str, namespace: &str, address: Option<&str>) -> bool {
        if address == Some(host) {
            return true;
        }
        let mut labels = host.split('.');
        let first = labels.next().unwrap_or_default();
        if first.is_empty() {
            return false;
        }
        let second_fits = labels.next().is_none_or(|label| label == namespace);
        let third_fits = labels.next().is_none_or(|label| label == namespace);
        let names_pod = first == self.host && third_fits;
        let names_service = second_fits && self.services.iter().any(|service| service == first);
        names_pod || names_service
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pod_matches_its_hostname_services_and_ip() {
        let names = HostNames { host: "zk-0".into(), services: vec!["zoo1".into()] };
        let is_match = |host| names.matches(host, "prod", Some("10.0.0.7"));
        for host in [
            "zk-0",
            "zk-0.zk",
            "zk-0.zk.prod",
            "zk-0.zk.prod.svc.cluster.local",
            "zoo1",
            "zoo1.prod.svc",
            "10.0.0.7",
        ] {
            assert!(is_match(host), "{host}");
        }
        for host in ["", "zk-1.zk", "zk-0.zk.test.svc", "zoo1.test", "zoo2", "10.0.0.70", "zk"] {
            assert!(!is_match(host), "{host}");
        }
        assert!(!HostNames::default().matches("", "prod", None));
    }
}
