//! Determines whether a znode belongs to ZooKeeper, an operator or clients.

use menagerie_model::znode::{
    ZnodePath,
    change::{Keeper, ZnodeChange, ZnodeDeed},
};

/// ZooKeeper's internal subtree.
const RESERVED: &str = "/zookeeper";
/// The subtree in which the pravega operator stores an ensemble's size.
const OF_OPERATORS: &str = "/zookeeper-operator";

/// Returns the operator as the owner if the path is in its subtree.
pub fn operators(path: &ZnodePath) -> Option<Keeper> {
    ZnodePath::parse(OF_OPERATORS).is_ok_and(|kept| kept.holds(path)).then_some(Keeper::Operator)
}

/// Returns whether the change would touch ZooKeeper's internal znodes, or delete the root or set a quota on it.
pub fn is_reserved(change: &ZnodeChange) -> bool {
    let goes_to = if let ZnodeChange::Copy { to, .. } | ZnodeChange::Move { to, .. } = change { Some(to) } else { None };
    is_kept_from(change.deed(), change.path()) || goes_to.is_some_and(is_zookeepers)
}

/// Returns whether an action is never allowed on this path, whatever its parameters.
pub fn is_kept_from(deed: ZnodeDeed, path: &ZnodePath) -> bool {
    // A quota on the root would count ZooKeeper's internal znodes.
    let never_at_root = matches!(deed, ZnodeDeed::Delete | ZnodeDeed::Clear | ZnodeDeed::Move | ZnodeDeed::Quota);
    (deed != ZnodeDeed::Copy && is_zookeepers(path)) || (never_at_root && *path == ZnodePath::root())
}

/// Returns whether a znode belongs to neither ZooKeeper nor an operator, whose znodes are specific to one ensemble.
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
    fn root_and_internal_znodes_are_reserved() {
        let delete = |text: &str| is_reserved(&ZnodeChange::Delete { path: path(text), version: None, below: None });
        assert!(delete("/") && delete("/zookeeper") && delete("/zookeeper/config") && !delete("/zookeeper-operator"));
        let copy = |from: &str, to: &str| is_reserved(&ZnodeChange::Copy { path: path(from), to: path(to) });
        assert!(copy("/a", "/zookeeper/a") && !copy("/zookeeper/quota", "/a"));
    }
}
