//! Applies pod template changes to a pod's scheduling requirements.

use super::{AntiAffinity, PodChange, PodKey, Toleration, pairs};
use crate::kubernetes::node::PodRequirements;

impl PodRequirements {
    /// Returns the requirements after `changes`.
    pub fn with_changes(mut self, changes: &[PodChange]) -> Self {
        for change in changes {
            let text = change.after.as_deref().unwrap_or_default();
            match change.key {
                PodKey::Cpu => self.cpu.clone_from(&change.after),
                PodKey::Memory => self.memory.clone_from(&change.after),
                PodKey::NodeSelector => {
                    self.selector = pairs(text).into_iter().map(|(key, value)| (key.to_owned(), value.to_owned())).collect();
                }
                PodKey::Tolerations => self.tolerations = text.lines().filter_map(Toleration::parse).collect(),
                PodKey::AntiAffinity => self.anti_affinity = AntiAffinity::from_key(text),
                PodKey::HeapMb | PodKey::Labels | PodKey::Annotations | PodKey::LogLevel => {}
            }
        }
        self
    }
}

#[cfg(test)]
mod tests;
