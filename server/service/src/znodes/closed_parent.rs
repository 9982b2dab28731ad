//! Finds the ACL that would refuse the children of an import.

use std::collections::{BTreeSet, HashMap};

use menagerie_model::znodes::{Acl, AclPermission, ZnodePath};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Write},
};

use super::join_limited;

/// Returns a parent, among the created or the existing znodes, whose ACL wouldn't let the session
/// create its children.
pub(super) async fn find_closed_parent(
    session: &Session,
    writes: &[&Write],
) -> Result<Option<ZnodePath>, ReadError> {
    let mut created: HashMap<&ZnodePath, &[Acl]> = HashMap::new();
    let mut existing = BTreeSet::new();
    for write in writes {
        let Write::Create { path, acl, .. } = write else { continue };
        let parent = AclPermission::Create.checked_at(path);
        match created.get(&parent) {
            Some(parent_acl) if refuses_children(session, parent_acl) => return Ok(Some(parent)),
            Some(_) => {}
            None => _ = existing.insert(parent),
        }
        created.insert(path, acl);
    }
    let checks = existing.into_iter().map(|parent| keep_if_closed(session, parent)).collect();
    Ok(join_limited(checks).await?.into_iter().flatten().next())
}

async fn keep_if_closed(
    session: &Session,
    parent: ZnodePath,
) -> Result<Option<ZnodePath>, ReadError> {
    match session.acl(&parent).await {
        Ok(acl) => Ok(refuses_children(session, &acl).then_some(parent)),
        // An earlier batch would create it, or its ACL is hidden.
        Err(ReadError::NoNode | ReadError::NoAuth) => Ok(None),
        Err(error) => Err(error),
    }
}

fn refuses_children(session: &Session, acl: &[Acl]) -> bool {
    session.identity.is_denied(acl, |entry| entry.create)
}
