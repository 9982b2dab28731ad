//! Parses the server list variable of the official, Bitnami and Confluent images.

use menagerie_model::MyId;

use super::{Container, layout::variable};

/// Returns the listed voters; none if one of the servers isn't a pod of this StatefulSet.
pub(super) fn voters(container: &Container, set: &str) -> Vec<MyId> {
    let list = variable(container, "ZOO_SERVERS").or_else(|| variable(container, "ZOOKEEPER_SERVERS"));
    list.and_then(|list| parse(list, set)).unwrap_or_default()
}

fn parse(list: &str, set: &str) -> Option<Vec<MyId>> {
    // A semicolon precedes either the next server or a client address, which has fewer colons.
    let servers = list.split([' ', '\t', '\n', ',', ';']).filter(|entry| entry.matches(':').count() >= 2);
    let mut voters = Vec::new();
    for (position, entry) in (1..=MyId::MAX).zip(servers) {
        let (myid, address) = match (entry.strip_prefix("server.").and_then(|rest| rest.split_once('=')), entry.split_once("::")) {
            (Some((myid, address)), _) | (None, Some((address, myid))) => (myid.parse().ok()?, address),
            (None, None) => (position, entry),
        };
        address.split(['.', ':']).next()?.strip_prefix(set)?.strip_prefix('-')?.parse::<u16>().ok()?;
        if !address.ends_with(":observer") && !voters.contains(&myid) {
            voters.push(myid);
        }
    }
    Some(voters)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parse_accepts_common_image_formats() {
        for (list, voters) in [
            (
                "server.1=zk-0.zk:2888:3888;2181 server.2=zk-1.zk:2888:3888;0.0.0.0:2181\nserver.3=zk-2:2888:3888:observer;2181",
                Some(vec![1, 2]),
            ),
            ("zk-0.zk:2888:3888::4 zk-1.zk:2888:3888::5", Some(vec![4, 5])),
            ("zk-0.zk:2888:3888;zk-1.zk:2888:3888", Some(vec![1, 2])),
            ("server.1=zk-0:2888:3888 server.2=other-0:2888:3888", None),
        ] {
            assert_eq!(parse(list, "zk"), voters, "{list}");
        }
    }
}
