//! Whose a znode is: ZooKeeper's, an operator's, or everybody's.

use menagerie_model::znode::{
    ZnodePath,
    change::{Keeper, ZnodeChange, ZnodeDeed},
};

/// What ZooKeeper keeps for itself.
const RESERVED: &str = "/zookeeper";
/// Where pravega's operator keeps how many members an ensemble has.
const OF_OPERATORS: &str = "/zookeeper-operator";

/// The operator whose record it is.
pub fn operators(path: &ZnodePath) -> Option<Keeper> {
    ZnodePath::parse(OF_OPERATORS).is_ok_and(|kept| kept.holds(path)).then_some(Keeper::Operator)
}

/// Whether the ensemble's own records would be touched, or the root be deleted or limited.
pub fn is_reserved(change: &ZnodeChange) -> bool {
    let goes_to = if let ZnodeChange::Copy { to, .. } | ZnodeChange::Move { to, .. } = change { Some(to) } else { None };
    is_kept_from(change.deed(), change.path()) || goes_to.is_some_and(is_zookeepers)
}

/// Whether something can never be done to a znode, whatever else is asked.
pub fn is_kept_from(deed: ZnodeDeed, path: &ZnodePath) -> bool {
    // A quota of the root would count ZooKeeper's own records.
    let never_at_root = matches!(deed, ZnodeDeed::Delete | ZnodeDeed::Clear | ZnodeDeed::Move | ZnodeDeed::Quota);
    (deed != ZnodeDeed::Copy && is_zookeepers(path)) || (never_at_root && *path == ZnodePath::root())
}

/// Whether it is neither ZooKeeper's nor an operator's: their records belong to one ensemble alone.
pub fn is_of_clients(path: &ZnodePath) -> bool {
    !is_zookeepers(path) && operators(path).is_none()
}

fn is_zookeepers(path: &ZnodePath) -> bool {
    ZnodePath::parse(RESERVED).is_ok_and(|reserved| reserved.holds(path))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn path(text: &str) -> ZnodePath {
        ZnodePath::parse(text).unwrap()
    }

    #[test]
    fn what_zookeeper_keeps_for_itself_is_never_touched() {
        let delete = |text: &str| is_reserved(&ZnodeChange::Delete { path: path(text), version: None, below: None });
        assert!(delete("/") && delete("/zookeeper") && delete("/zookeeper/config") && !delete("/zookeeper-operator"));
        let copy = |from: &str, to: &str| is_reserved(&ZnodeChange::Copy { path: path(from), to: path(to) });
        assert!(copy("/a", "/zookeeper/a") && !copy("/zookeeper/quota", "/a"));
    }
}
