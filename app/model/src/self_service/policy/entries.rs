//! Formats the fields of a policy as text.

use super::{Policy, PolicyField};
use crate::self_service::capacity::Resource;

impl Policy {
    /// Returns a field as lines of text. `None` means that it is unset, and no lines that it allows
    /// nothing.
    pub fn entries(&self, field: PolicyField) -> Option<Vec<String>> {
        match field {
            PolicyField::Team => line(&self.team),
            PolicyField::Contact => line(&self.contact),
            PolicyField::Presets => lines(self.presets.iter().map(|preset| preset.into_str())),
            PolicyField::Versions => lines(&self.versions),
            PolicyField::MaxEnsembles => self.ceiling_entry(Resource::Ensembles),
            PolicyField::MaxMembers => self.ceiling_entry(Resource::Members),
            PolicyField::MaxCpu => self.ceiling_entry(Resource::Cpu),
            PolicyField::MaxMemory => self.ceiling_entry(Resource::Memory),
            PolicyField::MaxStorage => self.ceiling_entry(Resource::Storage),
            PolicyField::Tolerations => self.pods.tolerations.clone(),
            PolicyField::NodeSelectors => self.pods.node_selectors.clone(),
            PolicyField::Labels => self.pods.labels.clone(),
            PolicyField::Annotations => self.pods.annotations.clone(),
            PolicyField::ServiceAccounts => self.pods.service_accounts.clone(),
            PolicyField::PriorityClasses => self.pods.priority_classes.clone(),
            PolicyField::PodDefaults => lines(&self.pod_defaults),
            PolicyField::Rules => lines(
                self.rules
                    .iter()
                    .map(|(action, rule)| format!("{}: {}", action.into_str(), rule.into_str())),
            ),
            PolicyField::TimeZone => line(&self.time_zone),
            PolicyField::Windows => lines(&self.windows),
            PolicyField::Freezes => lines(&self.freezes),
            PolicyField::Backups => lines(self.backups.map(<&str>::from)),
            PolicyField::ZnodeReasons => lines(self.znode_reasons.map(<&str>::from)),
        }
    }

    fn ceiling_entry(&self, resource: Resource) -> Option<Vec<String>> {
        self.ceilings.get(resource).map(|limit| vec![resource.format(limit)])
    }
}

fn line(text: &str) -> Option<Vec<String>> {
    (!text.is_empty()).then(|| vec![text.to_owned()])
}

fn lines(items: impl IntoIterator<Item = impl ToString>) -> Option<Vec<String>> {
    let lines: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    (!lines.is_empty()).then_some(lines)
}
