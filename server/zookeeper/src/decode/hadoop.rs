//! Decodes the record that Hadoop's elector writes for the active NameNode (`ActiveNodeInfo`) or
//! ResourceManager (`ActiveRMInfoProto`).

use std::iter::successors;

use super::{
    lines::Lines,
    message::{Kind::Plain, Schema, write},
    wire::read_field,
};

const NAME_NODE: Schema = &[
    (1, "nameserviceId", Plain),
    (2, "namenodeId", Plain),
    (3, "hostname", Plain),
    (4, "port", Plain),
    (5, "zkfcPort", Plain),
];
const RESOURCE_MANAGER: Schema = &[(1, "clusterId", Plain), (2, "rmId", Plain)];

/// Renders the active node's names and ports.
pub fn decode(path: &str, bytes: &[u8]) -> Option<String> {
    path.rsplit('/')
        .next()
        .filter(|name| ["ActiveStandbyElectorLock", "ActiveBreadCrumb"].contains(name))?;
    let (last_field, ..) = successors(read_field(bytes), |(.., rest)| read_field(rest)).last()?;
    let mut lines = Lines::default();
    write(&mut lines, 0, bytes, if last_field > 2 { NAME_NODE } else { RESOURCE_MANAGER })?;
    lines.into_text(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Written by Hadoop 3.3.6.
    const ACTIVE: &str = include_str!("fixtures/hadoop.hex");

    #[test]
    fn active_name_node_shows_names_and_ports() {
        let bytes = hex::decode(ACTIVE.trim()).unwrap();
        let expected = "nameserviceId: mycluster\nnamenodeId: nn1\nhostname: namenode-0\nport: \
            8020\nzkfcPort: 8019\n";
        assert_eq!(
            decode("/hadoop-ha/mycluster/ActiveBreadCrumb", &bytes).as_deref(),
            Some(expected)
        );
        assert_eq!(decode("/hadoop-ha/mycluster", &bytes), None);
    }

    #[test]
    fn active_resource_manager_shows_ids() {
        let text =
            decode("/yarn-leader-election/yarn/ActiveStandbyElectorLock", b"\n\x04yarn\x12\x03rm1");
        assert_eq!(text.as_deref(), Some("clusterId: yarn\nrmId: rm1\n"));
    }
}
