//! Menagerie's Kubernetes permissions, in the syntax of `kubectl auth can-i`. See `access` for user
//! roles.

use std::{borrow::Cow, fmt};

use serde::{Deserialize, Serialize};

/// A verb on a kind of object: `watch events`, `patch statefulsets.apps`, `get pods/portforward`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Permission {
    pub verb: Cow<'static, str>,
    /// The API group. Empty for the core group.
    pub group: Cow<'static, str>,
    /// The plural resource name, with the subresource if any.
    pub resource: Cow<'static, str>,
}

impl Permission {
    pub const fn new(verb: &'static str, group: &'static str, resource: &'static str) -> Self {
        Self {
            verb: Cow::Borrowed(verb),
            group: Cow::Borrowed(group),
            resource: Cow::Borrowed(resource),
        }
    }
}

impl fmt::Display for Permission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { verb, group, resource } = self;
        if group.is_empty() {
            write!(f, "{verb} {resource}")
        } else {
            write!(f, "{verb} {resource}.{group}")
        }
    }
}
