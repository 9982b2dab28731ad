//! Applies pod template changes to a pod's scheduling requirements.

use super::{NodeRule, PodChange, PodKey, Toleration, pairs};
use crate::kubernetes::{
    node::{NodeTerms, PodRequirements, Requirement},
    pod::ZONE,
};

impl PodRequirements {
    /// Returns the requirements after `changes`.
    pub fn with_changes(mut self, changes: &[PodChange]) -> Self {
        for change in changes {
            let text = change.after.as_deref().unwrap_or_default();
            match change.key {
                PodKey::Cpu => self.cpu.clone_from(&change.after),
                PodKey::Memory => self.memory.clone_from(&change.after),
                PodKey::NodeSelector => {
                    self.selector = pairs(text)
                        .into_iter()
                        .map(|(key, value)| (key.to_owned(), value.to_owned()))
                        .collect();
                }
                PodKey::Tolerations => {
                    self.tolerations = text.lines().filter_map(Toleration::parse).collect()
                }
                PodKey::AntiAffinity => self.anti_affinity = text.parse().ok(),
                PodKey::NodeAffinity => self.affinity.push(to_terms(text)),
                // A required constraint rules out the nodes without a zone.
                PodKey::ZoneSpread if text == "required" => {
                    self.affinity.push(NodeTerms::any_zone())
                }
                PodKey::HeapMb
                | PodKey::Labels
                | PodKey::Annotations
                | PodKey::LogLevel
                | PodKey::LogFormat
                | PodKey::JvmOptions
                | PodKey::ZoneSpread
                | PodKey::CpuLimit
                | PodKey::LogCollection
                | PodKey::LivenessProbe
                | PodKey::ReadinessProbe
                | PodKey::ImagePullSecrets
                | PodKey::PriorityClass
                | PodKey::ServiceAccount
                | PodKey::ReadOnlyRoot
                | PodKey::ProbeType => {}
            }
        }
        self
    }
}

impl NodeTerms {
    /// Matches the nodes that have a zone.
    pub fn any_zone() -> Self {
        to_terms(ZONE)
    }
}

fn to_terms(rules: &str) -> NodeTerms {
    let term: Vec<Requirement> = rules
        .lines()
        .filter_map(NodeRule::parse)
        .map(|rule| Requirement {
            label: Some(rule.key),
            operator: rule.operator.into(),
            values: rule.values,
        })
        .collect();
    if term.is_empty() {
        return NodeTerms::default();
    }
    NodeTerms(vec![term])
}

#[cfg(test)]
mod tests;
