//! Parsing of the committed configuration in `/zookeeper/config`.

/// Returns the pod names of the voters.
pub fn voters(configuration: &str) -> Vec<String> {
    let servers = configuration.lines().filter_map(|line| line.strip_prefix("server.")?.split_once('='));
    let voting = servers.filter(|(_, server)| !server.contains(":observer"));
    voting.filter_map(|(_, server)| Some(server.split(['.', ':']).next()?.to_owned())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn voters_are_parsed_as_pod_names() {
        let text = "server.1=zk-0.zk-headless.harm-own.svc.cluster.local:2888:3888:participant;0.0.0.0:2181\n\
                    server.2=zk-1.zk-headless:2888:3888:participant;2181\nserver.3=zk-2.zk-headless:2888:3888:observer;2181\nversion=100000000";
        assert_eq!(voters(text), ["zk-0", "zk-1"]);
        assert!(voters("").is_empty());
    }
}
