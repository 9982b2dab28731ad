//! Which nodes are picked by node selector terms: where a volume can be reached from, and to which nodes a template binds its pods.

use super::Node;

/// The label by which local volumes name their node.
const HOSTNAME: &str = "kubernetes.io/hostname";

/// Terms of which one must hold; without any, every node is picked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeTerms(pub Vec<Vec<Requirement>>);

/// What a node must have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirement {
    /// A label's key; `None` for the node's name.
    pub label: Option<String>,
    /// Kubernetes' word: `In`, `NotIn`, `Exists`, `DoesNotExist`, `Gt` or `Lt`.
    pub operator: String,
    /// What it is compared with.
    pub values: Vec<String>,
}

impl NodeTerms {
    /// Whether they pick the node, by the rules of Kubernetes: a term that asks for nothing picks nothing.
    pub fn pick(&self, node: &Node) -> bool {
        self.0.is_empty() || self.0.iter().any(|term| !term.is_empty() && term.iter().all(|requirement| requirement.holds(node)))
    }
}

impl NodeTerms {
    /// Whether they name single nodes, so that no node that is added later will ever be picked.
    pub fn name_nodes(&self) -> bool {
        let names = |asked: &Requirement| asked.operator == "In" && asked.label.as_deref().is_none_or(|label| label == HOSTNAME);
        !self.0.is_empty() && self.0.iter().all(|term| term.iter().any(names))
    }
}

impl Requirement {
    /// What a later Kubernetes may ask is no reason against a node.
    fn holds(&self, node: &Node) -> bool {
        let value = match &self.label {
            Some(label) => node.labels.get(label),
            None => Some(&node.name),
        };
        let compared = || value?.parse::<i64>().ok().zip(self.values.first()?.parse::<i64>().ok());
        match self.operator.as_str() {
            "In" => value.is_some_and(|value| self.values.contains(value)),
            "NotIn" => value.is_none_or(|value| !self.values.contains(value)),
            "Exists" => value.is_some(),
            "DoesNotExist" => value.is_none(),
            "Gt" => compared().is_some_and(|(value, than)| value > than),
            "Lt" => compared().is_some_and(|(value, than)| value < than),
            _ => true,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn needs(label: Option<&str>, operator: &str, values: &[&str]) -> Requirement {
        Requirement {
            label: label.map(str::to_owned),
            operator: operator.into(),
            values: values.iter().map(|value| (*value).to_owned()).collect(),
        }
    }

    #[test]
    fn nodes_are_picked_by_the_rules_of_kubernetes() {
        let node = Node { name: "node-a".into(), ..Node::labelled(&[("zone", "a"), ("slots", "4")]) };
        for (terms, picked) in [
            (vec![], true),
            (vec![vec![]], false),
            (vec![vec![needs(Some("zone"), "In", &["a", "b"])]], true),
            (vec![vec![needs(Some("zone"), "In", &["b"])]], false),
            (vec![vec![needs(Some("zone"), "In", &["b"])], vec![needs(None, "In", &["node-a"])]], true),
            (vec![vec![needs(Some("zone"), "In", &["a"]), needs(None, "In", &["node-b"])]], false),
            (vec![vec![needs(Some("disk"), "NotIn", &["hdd"])]], true),
            (vec![vec![needs(Some("disk"), "Exists", &[])]], false),
            (vec![vec![needs(Some("disk"), "DoesNotExist", &[])]], true),
            (vec![vec![needs(Some("slots"), "Gt", &["3"])]], true),
            (vec![vec![needs(Some("slots"), "Lt", &["3"])]], false),
            (vec![vec![needs(Some("slots"), "Near", &["3"])]], true),
        ] {
            assert_eq!(NodeTerms(terms.clone()).pick(&node), picked, "{terms:?}");
        }
    }

    #[test]
    fn a_local_volume_names_its_node_and_one_of_a_zone_does_not() {
        let of = |label: Option<&str>| NodeTerms(vec![vec![needs(label, "In", &["a"])]]).name_nodes();
        assert!(
            of(Some("kubernetes.io/hostname"))
                && of(None)
                && !of(Some("topology.kubernetes.io/zone"))
                && !NodeTerms::default().name_nodes()
        );
    }
}
