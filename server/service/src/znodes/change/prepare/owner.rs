//! Determines whether a znode belongs to ZooKeeper, an operator or clients.

use menagerie_model::znodes::{ZnodePath, change::ZnodeOwner};
use menagerie_view::znodes::change::{ZnodeChange, action::ZnodeAction};

/// The subtree in which the pravega operator stores an ensemble's size.
const OPERATOR_ROOT: &str = "/zookeeper-operator";

/// Returns the operator as the owner if the path is in its subtree.
pub fn operator_owner(path: &ZnodePath) -> Option<ZnodeOwner> {
    let is_operators = ZnodePath::parse(OPERATOR_ROOT).is_ok_and(|root| root.contains(path));
    is_operators.then_some(ZnodeOwner::Operator)
}

/// Returns whether the change would touch ZooKeeper's internal znodes, or delete the root or set a
/// quota on it.
pub fn is_reserved(change: &ZnodeChange) -> bool {
    let destination = if let ZnodeChange::Copy { to, .. } | ZnodeChange::Move { to, .. } = change {
        Some(to)
    } else {
        None
    };
    is_forbidden(change.action(), change.path()) || destination.is_some_and(is_internal)
}

/// Returns whether an action is never allowed on this path, whatever its parameters.
pub fn is_forbidden(action: ZnodeAction, path: &ZnodePath) -> bool {
    // A quota on the root would count ZooKeeper's internal znodes.
    let never_at_root = matches!(
        action,
        ZnodeAction::Delete | ZnodeAction::Clear | ZnodeAction::Move | ZnodeAction::Quota
    );
    (action != ZnodeAction::Copy && is_internal(path))
        || (never_at_root && *path == ZnodePath::root())
}

/// Returns whether a znode belongs to neither ZooKeeper nor an operator, whose znodes are specific
/// to one ensemble.
pub fn is_client_znode(path: &ZnodePath) -> bool {
    !is_internal(path) && operator_owner(path).is_none()
}

fn is_internal(path: &ZnodePath) -> bool {
    ZnodePath::is_reserved(path.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn path(text: &str) -> ZnodePath {
        ZnodePath::parse(text).unwrap()
    }

    #[test]
    fn root_and_internal_znodes_are_reserved() {
        let delete = |text: &str| {
            is_reserved(&ZnodeChange::Delete {
                path: path(text),
                version: None,
                subtree_count: None,
            })
        };
        assert!(
            delete("/")
                && delete("/zookeeper")
                && delete("/zookeeper/config")
                && !delete("/zookeeper-operator")
        );
        let copy = |from: &str, to: &str| {
            is_reserved(&ZnodeChange::Copy { path: path(from), to: path(to) })
        };
        assert!(copy("/a", "/zookeeper/a") && !copy("/zookeeper/quota", "/a"));
    }
}
