//! The clusters in the user's kubeconfig, as listed by `kubectl config get-contexts`.

use std::collections::HashSet;

use kube::config::Kubeconfig;
use menagerie_core::config::{ClusterConfig, kubeconfigs};

/// A cluster name must be an RFC 1123 label.
const MAX_NAME_LENGTH: usize = 63;

/// Returns one cluster per context in the `KUBECONFIG` files, or in `~/.kube/config`.
pub fn clusters_from_kubeconfigs() -> Result<Vec<ClusterConfig>, String> {
    let files = kubeconfigs();
    let mut taken = HashSet::new();
    let mut clusters = Vec::new();
    let mut errors = Vec::new();
    for file in &files {
        match Kubeconfig::read_from(file) {
            Ok(kubeconfig) => {
                for context in kubeconfig.contexts {
                    clusters.push(ClusterConfig::from_context(
                        unique_label(&context.name, &mut taken),
                        file.clone(),
                        context.name,
                    ));
                }
            }
            Err(error) => errors.push(format!("{}: {error}", file.display())),
        }
    }
    if !clusters.is_empty() {
        Ok(clusters)
    } else if errors.is_empty() {
        Err("your kubeconfig names no context. `kubectl config get-contexts` should list one"
            .into())
    } else {
        Err(format!("no cluster to show: {}", errors.join("; ")))
    }
}

/// Converts a context name to a label that isn't in `taken`, and adds it.
fn unique_label(context: &str, taken: &mut HashSet<String>) -> String {
    let sanitised: String = context
        .chars()
        .map(|c| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' })
        .collect();
    // Keep the end, which is where cloud providers' context names differ.
    let start = sanitised.len().saturating_sub(MAX_NAME_LENGTH - 4);
    let label = match sanitised[start..].trim_matches('-') {
        "" => "cluster",
        label => label,
    };
    let mut unique = label.to_owned();
    let mut number = 1;
    while taken.contains(&unique) {
        number += 1;
        unique = format!("{label}-{number}");
    }
    taken.insert(unique.clone());
    unique
}

#[cfg(test)]
mod tests {
    use menagerie_model::name::check_label;

    use super::*;

    #[test]
    fn context_names_become_unique_labels() {
        let mut taken = HashSet::new();
        let eks =
            "arn:aws:eks:eu-central-1:123456789012:cluster/a-cluster-with-a-name-that-goes-on";
        let labels: Vec<String> = ["kind-kind", "kind/kind", "集群", "", eks]
            .map(|name| unique_label(name, &mut taken))
            .into();
        assert_eq!(labels[..4], ["kind-kind", "kind-kind-2", "cluster", "cluster-2"]);
        assert!(labels[4].ends_with("a-cluster-with-a-name-that-goes-on"));
        assert!(labels.iter().all(|label| check_label(label, 63).is_ok()), "{labels:?}");
    }
}
