//! Evaluates node selector terms, as used in the node affinity of volumes and pod templates.

use super::Node;

/// The label by which local volumes name their node.
const HOSTNAME: &str = "kubernetes.io/hostname";

/// Alternative terms, one of which must match. An empty list matches every node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeTerms(pub Vec<Vec<Requirement>>);

/// A node selector requirement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirement {
    /// A label's key; `None` for the node's name.
    pub label: Option<String>,
    /// `In`, `NotIn`, `Exists`, `DoesNotExist`, `Gt` or `Lt`.
    pub operator: String,
    pub values: Vec<String>,
}

impl NodeTerms {
    /// Returns whether any term matches the node. As in Kubernetes, an empty term matches nothing.
    pub fn matches(&self, node: &Node) -> bool {
        self.0.is_empty()
            || self.0.iter().any(|term| {
                !term.is_empty() && term.iter().all(|requirement| requirement.matches(node))
            })
    }

    /// Returns whether the terms name individual nodes, so that a node added later can never match.
    pub fn pins_nodes(&self) -> bool {
        !self.0.is_empty() && self.0.iter().all(|term| term.iter().any(Requirement::names_node))
    }
}

impl Requirement {
    fn names_node(&self) -> bool {
        self.operator == "In" && self.label.as_deref().is_none_or(|label| label == HOSTNAME)
    }

    /// Returns the label's value and the bound, if both are numbers.
    fn operands(&self, value: Option<&String>) -> Option<(i64, i64)> {
        Some((value?.parse().ok()?, self.values.first()?.parse().ok()?))
    }

    /// Returns whether the node meets the requirement. An unknown operator from a newer Kubernetes
    /// matches every node.
    fn matches(&self, node: &Node) -> bool {
        let value = match &self.label {
            Some(label) => node.labels.get(label),
            None => Some(&node.name),
        };
        match self.operator.as_str() {
            "In" => value.is_some_and(|value| self.values.contains(value)),
            "NotIn" => value.is_none_or(|value| !self.values.contains(value)),
            "Exists" => value.is_some(),
            "DoesNotExist" => value.is_none(),
            "Gt" => self.operands(value).is_some_and(|(value, bound)| value > bound),
            "Lt" => self.operands(value).is_some_and(|(value, bound)| value < bound),
            _ => true,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn requirement(label: Option<&str>, operator: &str, values: &[&str]) -> Requirement {
        Requirement {
            label: label.map(str::to_owned),
            operator: operator.into(),
            values: values.iter().map(|value| (*value).to_owned()).collect(),
        }
    }

    #[test]
    fn terms_match_by_kubernetes_rules() {
        let node =
            Node { name: "node-a".into(), ..Node::labelled(&[("zone", "a"), ("slots", "4")]) };
        for (terms, expected) in [
            (vec![], true),
            (vec![vec![]], false),
            (vec![vec![requirement(Some("zone"), "In", &["a", "b"])]], true),
            (vec![vec![requirement(Some("zone"), "In", &["b"])]], false),
            (
                vec![
                    vec![requirement(Some("zone"), "In", &["b"])],
                    vec![requirement(None, "In", &["node-a"])],
                ],
                true,
            ),
            (
                vec![vec![
                    requirement(Some("zone"), "In", &["a"]),
                    requirement(None, "In", &["node-b"]),
                ]],
                false,
            ),
            (vec![vec![requirement(Some("disk"), "NotIn", &["hdd"])]], true),
            (vec![vec![requirement(Some("disk"), "Exists", &[])]], false),
            (vec![vec![requirement(Some("disk"), "DoesNotExist", &[])]], true),
            (vec![vec![requirement(Some("slots"), "Gt", &["3"])]], true),
            (vec![vec![requirement(Some("slots"), "Lt", &["3"])]], false),
            (vec![vec![requirement(Some("slots"), "Near", &["3"])]], true),
        ] {
            assert_eq!(NodeTerms(terms.clone()).matches(&node), expected, "{terms:?}");
        }
    }

    #[test]
    fn local_volume_pins_node_but_zonal_does_not() {
        let pins = |label: Option<&str>| {
            NodeTerms(vec![vec![requirement(label, "In", &["a"])]]).pins_nodes()
        };
        assert!(
            pins(Some("kubernetes.io/hostname"))
                && pins(None)
                && !pins(Some("topology.kubernetes.io/zone"))
                && !NodeTerms::default().pins_nodes()
        );
    }
}
