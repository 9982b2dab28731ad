//! The part of an ensemble's clients and paths that a viewer may see.

use std::sync::Arc;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{EnsembleName, Verb, error::AppError, tenants::Tenant, znodes::ZnodePath};
use menagerie_view::ensemble::client::ClientSession;
use menagerie_zookeeper::clients::SessionPaths;

use super::ClientService;

/// The maximum number of ephemeral znodes listed per session.
const MAX_ZNODES_PER_SESSION: usize = 1_000;

pub(super) struct Readable {
    /// The ensemble whose members are asked.
    pub host: EnsembleName,
    /// The subtrees, as those members name them.
    roots: Vec<ZnodePath>,
    pub tenant: Option<Arc<Tenant>>,
}

impl ClientService {
    /// Authorizes a look at the clients of an ensemble or a tenant.
    pub(super) fn readable(&self, cx: &RequestContext, name: &EnsembleName) -> Result<Readable> {
        cx.authorize(Verb::ZnodeRead, name)?;
        let tenant = self.lookup.status_of(name)?.tenant.clone();
        let mut roots = cx.rights().paths(Verb::ZnodeRead, name);
        if let Some(tenant) = &tenant {
            roots = roots
                .iter()
                .filter_map(|root| root.rebase(&ZnodePath::root(), &tenant.chroot))
                .collect();
        }
        let Some(host) = self.lookup.host_of(name) else {
            return Err(Error::new(
                AppError::EnsembleUnreachable { name: name.clone() },
                "could not find a tenant's shared ensemble",
            ));
        };
        Ok(Readable { host, roots, tenant })
    }
}

impl Readable {
    pub fn is_everything(&self) -> bool {
        self.roots.contains(&ZnodePath::root())
    }

    pub fn contains(&self, path: &str) -> bool {
        self.roots.iter().any(|root| root.contains_str(path))
    }

    /// Returns `None` if the count would need paths that weren't kept.
    pub fn count(&self, paths: Option<&SessionPaths>) -> Option<u64> {
        match paths {
            None => Some(0),
            Some(paths) if self.is_everything() => Some(paths.count),
            Some(paths) if paths.is_cut() => None,
            Some(paths) => {
                Some(paths.paths.iter().filter(|path| self.contains(path)).count() as u64)
            }
        }
    }

    /// Returns the paths as the viewer names them.
    pub fn first(&self, paths: Option<&SessionPaths>) -> Vec<ZnodePath> {
        let root = ZnodePath::root();
        let chroot = self.tenant.as_ref().map_or(&root, |tenant| &tenant.chroot);
        let readable =
            paths.into_iter().flat_map(|paths| &paths.paths).filter(|path| self.contains(path));
        let parsed = readable.filter_map(|path| ZnodePath::parse(path).ok()?.rebase(chroot, &root));
        let mut first: Vec<ZnodePath> = parsed.take(MAX_ZNODES_PER_SESSION).collect();
        first.sort();
        first
    }

    /// Returns whether a session is listed. Members don't list users, so a tenant's session is
    /// known by its znodes until a log names it.
    pub fn includes(&self, session: &ClientSession) -> bool {
        let Some(tenant) = &self.tenant else { return true };
        let is_by_user = match &session.user {
            // A login has the password's generation as its suffix.
            Some(login) => login.split('@').next() == Some(&tenant.user),
            None => session.watches.is_some_and(|watches| watches > 0),
        };
        !session.is_own && (is_by_user || !session.znodes.is_empty())
    }
}
