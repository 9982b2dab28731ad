//! The scope of a role binding: everything, a cluster, a namespace or one ensemble.
//!
//! Scopes are written `*`, `alpha`, `alpha/orders` and `alpha/orders/zk-orders`. A path after a
//! colon limits the scope to that znode subtree: `alpha/orders:/config`.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use super::Verb;
use crate::{EnsembleName, znodes::ZnodePath};

/// Maximum length of a Kubernetes name.
const MAX_NAME_LEN: usize = 253;

/// A part of the fleet. Ignoring znode paths, two scopes are either nested or disjoint.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum Scope {
    /// Every cluster, including those added later, and everything that belongs to no ensemble.
    Everything,
    /// Every ensemble of a cluster.
    Cluster(String),
    /// Every ensemble of a namespace: cluster, namespace.
    Namespace(String, String),
    /// One ensemble, whether or not it exists.
    Ensemble(EnsembleName),
    /// The znodes at and below a path, in every ensemble of another scope.
    Znodes(Box<Scope>, ZnodePath),
}

/// The error for a string that isn't a valid scope.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
#[error(
    "a scope is `*`, `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`, optionally \
     followed by `:/path` to limit it to znodes"
)]
pub struct ScopeError;

impl Scope {
    /// Returns whether the ensemble is in this scope.
    pub fn covers(&self, name: &EnsembleName) -> bool {
        match self {
            Scope::Everything => true,
            Scope::Cluster(cluster) => *cluster == name.cluster,
            Scope::Namespace(cluster, namespace) => {
                *cluster == name.cluster && *namespace == name.namespace
            }
            Scope::Ensemble(ensemble) => ensemble == name,
            Scope::Znodes(parent, _) => parent.covers(name),
        }
    }

    /// Returns whether `other` lies entirely within this scope.
    pub fn contains(&self, other: &Scope) -> bool {
        let ensembles = self
            .parts()
            .iter()
            .zip(other.parts())
            .all(|(this, other)| this.is_none() || *this == other);
        let znodes =
            self.path().is_none_or(|this| other.path().is_some_and(|other| this.contains(other)));
        ensembles && znodes
    }

    /// Returns the intersection, or `None` if the scopes are disjoint.
    pub fn intersect(&self, other: &Scope) -> Option<Scope> {
        let this = self.ensembles();
        let that = other.ensembles();
        let ensembles = narrower(this, that, Scope::contains)?;
        let path = match (self.path(), other.path()) {
            (Some(this), Some(other)) => Some(narrower(this, other, ZnodePath::contains)?),
            (this, other) => this.or(other),
        };
        Some(ensembles.clone().with_path(path.cloned()))
    }

    /// Returns the scope in which a role bound here grants `verb`.
    ///
    /// A scope with a path grants only the znode verbs, plus `View` on the enclosing ensembles.
    pub fn for_verb(&self, verb: Verb) -> Option<Scope> {
        match (self, verb) {
            (Scope::Znodes(parent, _), Verb::View) => Some((**parent).clone()),
            (Scope::Znodes(..), verb) if !verb.is_znode_verb() => None,
            _ => Some(self.clone()),
        }
    }

    /// Returns the root of the subtree, if the scope is limited to znodes.
    pub const fn path(&self) -> Option<&ZnodePath> {
        if let Scope::Znodes(_, path) = self { Some(path) } else { None }
    }

    /// Returns this scope without its znode path.
    pub fn ensembles(&self) -> &Scope {
        if let Scope::Znodes(parent, _) = self { parent } else { self }
    }

    /// Limits this scope to the subtree at `path`. The root path leaves it unchanged.
    #[must_use]
    pub fn with_path(self, path: Option<ZnodePath>) -> Scope {
        match path.filter(|path| *path != ZnodePath::root()) {
            Some(path) => Scope::Znodes(Box::new(self), path),
            None => self,
        }
    }

    /// Returns the cluster, namespace and ensemble, as far as the scope names them.
    pub fn parts(&self) -> [Option<&str>; 3] {
        match self {
            Scope::Everything => [None; 3],
            Scope::Cluster(cluster) => [Some(cluster), None, None],
            Scope::Namespace(cluster, namespace) => [Some(cluster), Some(namespace), None],
            Scope::Ensemble(name) => [Some(&name.cluster), Some(&name.namespace), Some(&name.name)],
            Scope::Znodes(parent, _) => parent.parts(),
        }
    }

    /// Builds a scope from its parts. Fails if a part is given without the preceding one.
    pub fn from_parts(
        cluster: Option<String>,
        namespace: Option<String>,
        ensemble: Option<String>,
    ) -> Result<Self, ScopeError> {
        match (cluster, namespace, ensemble) {
            (None, None, None) => Ok(Scope::Everything),
            (Some(cluster), None, None) => Ok(Scope::Cluster(cluster)),
            (Some(cluster), Some(namespace), None) => Ok(Scope::Namespace(cluster, namespace)),
            (Some(cluster), Some(namespace), Some(name)) => {
                Ok(Scope::Ensemble(EnsembleName::new(cluster, namespace, name)))
            }
            _ => Err(ScopeError),
        }
    }
}

impl fmt::Display for Scope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts: Vec<&str> = self.parts().into_iter().flatten().collect();
        if parts.is_empty() { f.write_str("*") } else { f.write_str(&parts.join("/")) }?;
        self.path().map_or(Ok(()), |path| write!(f, ":{path}"))
    }
}

impl FromStr for Scope {
    type Err = ScopeError;

    fn from_str(text: &str) -> Result<Self, ScopeError> {
        let text = text.trim();
        if let Some((parent, path)) = text.split_once(':') {
            return Ok(parent
                .parse::<Scope>()?
                .with_path(Some(ZnodePath::parse(path).map_err(|_| ScopeError)?)));
        }
        if text == "*" {
            return Ok(Scope::Everything);
        }
        let mut parts = text
            .split('/')
            .map(|part| is_valid_name(part).then(|| part.to_owned()).ok_or(ScopeError));
        let cluster = parts.next().transpose()?;
        let namespace = parts.next().transpose()?;
        let ensemble = parts.next().transpose()?;
        match parts.next() {
            None => Scope::from_parts(cluster, namespace, ensemble),
            Some(_) => Err(ScopeError),
        }
    }
}

fn narrower<'a, T>(left: &'a T, right: &'a T, contains: impl Fn(&T, &T) -> bool) -> Option<&'a T> {
    if contains(left, right) {
        Some(right)
    } else if contains(right, left) {
        Some(left)
    } else {
        None
    }
}

fn is_valid_name(part: &str) -> bool {
    (1..=MAX_NAME_LEN).contains(&part.len())
        && part.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c))
}

impl TryFrom<String> for Scope {
    type Error = ScopeError;

    fn try_from(text: String) -> Result<Self, ScopeError> {
        text.parse()
    }
}

impl From<Scope> for String {
    fn from(scope: Scope) -> Self {
        scope.to_string()
    }
}

#[cfg(test)]
mod tests {
    use strum::IntoEnumIterator;

    use super::*;

    fn scope(text: &str) -> Scope {
        text.parse().unwrap()
    }

    #[test]
    fn scope_round_trips_through_text() {
        for text in [
            "*",
            "alpha",
            "alpha/orders",
            "alpha/orders/zk-orders",
            "*:/config",
            "alpha/orders:/config/a:b",
        ] {
            assert_eq!(scope(text).to_string(), text);
        }
        assert_eq!(scope("alpha:/"), scope("alpha"));
        for text in [
            "",
            "/",
            "alpha/",
            "a/b/c/d",
            "*/orders",
            "alpha/or ders",
            "alpha//zk",
            "alpha:config",
            "alpha:",
            ":/config",
            "alpha:/a/",
        ] {
            assert_eq!(text.parse::<Scope>(), Err(ScopeError), "{text}");
        }
    }

    #[test]
    fn scope_does_not_cover_same_name_elsewhere() {
        let orders = EnsembleName::new("alpha", "orders", "zk");
        assert!(
            ["*", "alpha", "alpha/orders", "alpha/orders/zk"]
                .iter()
                .all(|text| scope(text).covers(&orders))
        );
        assert!(
            !["beta", "alpha/order", "beta/orders", "alpha/orders/zk-2"]
                .iter()
                .any(|text| scope(text).covers(&orders))
        );
    }

    #[test]
    fn intersection_is_narrower_scope_or_none() {
        assert_eq!(scope("*").intersect(&scope("alpha/orders")), Some(scope("alpha/orders")));
        assert_eq!(
            scope("alpha/orders/zk").intersect(&scope("alpha")),
            Some(scope("alpha/orders/zk"))
        );
        assert_eq!(scope("alpha/orders").intersect(&scope("alpha/search")), None);
        assert_eq!(scope("alpha").intersect(&scope("beta/orders")), None);
    }
    #[test]
    fn path_narrows_scope() {
        assert!(
            scope("alpha").contains(&scope("alpha/orders:/config"))
                && scope("alpha:/config").contains(&scope("alpha/orders:/config/a"))
        );
        assert!(
            !scope("alpha:/config").contains(&scope("alpha/orders"))
                && !scope("alpha:/config").contains(&scope("alpha:/configuration"))
        );
        assert_eq!(
            scope("alpha:/config").intersect(&scope("alpha/orders")),
            Some(scope("alpha/orders:/config"))
        );
        assert_eq!(
            scope("alpha:/config").intersect(&scope("alpha/orders:/config/a")),
            Some(scope("alpha/orders:/config/a"))
        );
        assert_eq!(scope("alpha:/config").intersect(&scope("alpha:/brokers")), None);
    }

    #[test]
    fn path_scope_grants_only_view_and_znode_verbs() {
        let subtree = scope("alpha/orders:/config");
        assert_eq!(subtree.for_verb(Verb::View), Some(scope("alpha/orders")));
        assert_eq!(subtree.for_verb(Verb::ZnodeWrite), Some(subtree.clone()));
        assert!(
            Verb::iter()
                .filter(|verb| *verb != Verb::View && !verb.is_znode_verb())
                .all(|verb| subtree.for_verb(verb).is_none())
        );
    }
}
