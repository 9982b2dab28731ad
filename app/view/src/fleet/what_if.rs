//! Predicts the effect of losing nodes, zones or pods.

use menagerie_model::{EnsembleName, QuorumBar};
use serde::{Deserialize, Serialize};

/// The failures to simulate. Names are separated by commas or spaces.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct WhatIfQuery {
    /// Only in this cluster; empty for all.
    pub cluster: String,
    pub nodes: String,
    pub zones: String,
    /// Pod names, optionally prefixed with `namespace/`.
    pub pods: String,
}

/// Splits a list of names.
pub fn split_names(list: &str) -> impl Iterator<Item = &str> {
    list.split([',', '，', ';', ' ', '\t', '\n', '\r']).filter(|name| !name.is_empty())
}

/// Returns the list without `name`.
pub fn without_name(list: &str, name: &str) -> String {
    split_names(list).filter(|other| *other != name).collect::<Vec<_>>().join(",")
}

/// Returns the list with each of `names` once.
pub fn with_names(list: &str, names: &str) -> String {
    split_names(names).fold(list.to_owned(), |list, name| {
        format!("{},{name}", without_name(&list, name)).trim_start_matches(',').to_owned()
    })
}

impl WhatIfQuery {
    /// Returns whether nothing is selected.
    pub fn is_empty(&self) -> bool {
        [&self.nodes, &self.zones, &self.pods]
            .into_iter()
            .all(|list| split_names(list).next().is_none())
    }

    pub fn includes(&self, domain: &FailureDomain) -> bool {
        let list = if domain.is_zone { &self.zones } else { &self.nodes };
        (self.cluster.is_empty() || self.cluster == domain.cluster)
            && split_names(list).any(|name| name == domain.name)
    }

    /// Adds a domain, or removes it if it is included. With domains of two clusters, each name
    /// counts in every cluster.
    pub fn toggled(&self, domain: &FailureDomain) -> Self {
        let mut next = self.clone();
        let list = if domain.is_zone { &mut next.zones } else { &mut next.nodes };
        *list = if self.includes(domain) {
            without_name(list, &domain.name)
        } else {
            with_names(list, &domain.name)
        };
        if self.is_empty() {
            next.cluster.clone_from(&domain.cluster);
        } else if next.is_empty() || self.cluster != domain.cluster {
            next.cluster.clear();
        }
        next
    }
}

/// The impact of a failure on an ensemble, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Loss {
    /// Every copy of the data is lost with the pods.
    Data,
    /// The ensemble stops serving.
    Quorum,
    /// The members can't be polled.
    Unknown,
    /// The ensemble keeps serving, with less fault tolerance.
    Margin,
    /// Only observers or members that are already down are lost.
    Nothing,
}

/// An ensemble that would lose members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AffectedEnsemble {
    pub ensemble: EnsembleName,
    pub loss: Loss,
    /// The pods that would be lost.
    pub pods: Vec<String>,
    /// The members' states after the failure.
    pub after: QuorumBar,
}

/// A node or a zone that hosts members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailureDomain {
    pub cluster: String,
    pub name: String,
    pub is_zone: bool,
    /// Only set for nodes.
    pub is_cordoned: bool,
    /// The worst impact of losing this domain.
    pub worst: Loss,
    /// Number of ensembles with that impact.
    pub ensembles: u32,
}

/// The content of the what-if page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhatIfPage {
    /// Worst first. `None` until a failure is selected.
    pub affected: Option<Vec<AffectedEnsemble>>,
    /// The requested names that match no member visible to the viewer.
    pub unmatched: Vec<String>,
    /// The domains to choose from, worst first.
    pub domains: Vec<FailureDomain>,
    /// The pods to choose from, as `namespace/name`.
    pub pods: Vec<String>,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(cluster: &str, name: &str) -> FailureDomain {
        FailureDomain {
            cluster: cluster.into(),
            name: name.into(),
            is_zone: false,
            is_cordoned: false,
            worst: Loss::Margin,
            ensembles: 1,
        }
    }

    #[test]
    fn toggle_keeps_the_other_domains_selected() {
        let one = WhatIfQuery::default().toggled(&node("alpha", "n10"));
        assert!(!one.includes(&node("beta", "n10")) && !one.includes(&node("alpha", "n1")));
        let two = one.toggled(&node("beta", "n1"));
        assert!(two.includes(&node("alpha", "n10")) && two.includes(&node("beta", "n1")));
        assert_eq!(two.toggled(&node("beta", "n1")).nodes, "n10");
        assert_eq!(one.toggled(&node("alpha", "n10")), WhatIfQuery::default());
    }
}
