//! The text of the forms that edit a policy and onboard a team, and the data of the policy pages.
//!
//! # Invariants
//!
//! - Opening a policy in the form and saving it changes nothing.

pub mod page;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use menagerie_model::{
    IntoEnumIterator,
    access::Scope,
    actions::create::Preset,
    form_field::{Field, FieldError, InvalidField},
    self_service::{
        capacity::Resource,
        policy::{
            PodAllowLists, Policy, PolicyAction, PolicyField, Rule, StoredPolicy, validate::excerpt,
        },
    },
};
use serde::{Deserialize, Serialize};

use crate::{
    original::{ListFormat, Original},
    self_service::policy_check::parse_amount,
};

pub use page::{FormState, PoliciesPage, PoliciesQuery, PolicyEditorPage, PolicyPage, PolicyQuery};

/// An allow-list without entries. An empty field can't say that, because it allows everything.
const NOTHING: &str = "-";

/// A form's input by field name. Each preset is a checkbox, and each action a choice of rule, named
/// by its key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct PolicyForm(BTreeMap<String, String>);

/// The step that the button of a submitted form asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FormStep {
    Edit,
    Review,
    Save,
}

impl PolicyForm {
    /// Fills in a policy. `revision` is the one that saving the form replaces.
    pub fn new(policy: &Policy, revision: i64) -> Self {
        let mut form = Self::default();
        form.set(Field::Scope.key(), policy.scope.to_string());
        form.set_revision(revision);
        for field in PolicyField::iter() {
            match (field, policy.entries(field)) {
                (PolicyField::Presets | PolicyField::Rules, _) | (_, None) => {}
                (_, Some(entries)) if entries.is_empty() => form.set(field.into_str(), NOTHING),
                (PolicyField::Versions, Some(entries)) => {
                    form.set(field.into_str(), entries.join(", "))
                }
                (_, Some(entries)) => form.set(field.into_str(), entries.join("\n")),
            }
        }
        for preset in &policy.presets {
            form.set(preset.into_str(), "yes");
        }
        for (action, rule) in &policy.rules {
            form.set(action.into_str(), rule.into_str());
        }
        form
    }

    /// Returns the form of a stored policy, or a blank one, which knows the values that it begins
    /// with.
    pub fn open(stored: Option<&StoredPolicy>) -> Self {
        let mut form =
            stored.map_or_else(Self::default, |stored| Self::new(&stored.policy, stored.revision));
        // A choice is never sent empty.
        for action in PolicyAction::iter() {
            form.0
                .entry(action.into_str().to_owned())
                .or_insert_with(|| Rule::default().into_str().to_owned());
        }
        let original = Original::of(&form);
        form.set(Original::FIELD, original.as_str());
        form
    }

    /// Applies the user's edits to a policy that was saved after this form was opened. The revision
    /// stays, so that a review follows.
    pub fn rebase(&mut self, current: &Self) {
        let original = Original::from_field(self.get(Original::FIELD));
        if original.is_unknown() {
            return;
        }
        let lists = [
            (PolicyField::Versions, ListFormat::Commas),
            (PolicyField::Tolerations, ListFormat::Lines),
            (PolicyField::NodeSelectors, ListFormat::Lines),
            (PolicyField::Labels, ListFormat::Lines),
            (PolicyField::Annotations, ListFormat::Lines),
            (PolicyField::ServiceAccounts, ListFormat::Lines),
            (PolicyField::PriorityClasses, ListFormat::Lines),
            (PolicyField::PodDefaults, ListFormat::Pairs),
            (PolicyField::Windows, ListFormat::Lines),
            (PolicyField::Freezes, ListFormat::Lines),
        ];
        let lists = lists.map(|(field, format)| (field.into_str(), format));
        let revision = self.revision();
        *self = original.rebase(self, current, &lists);
        self.set_revision(revision);
        self.set(Original::FIELD, current.get(Original::FIELD));
    }

    /// Returns a field's trimmed text, which is empty if the field wasn't sent.
    pub fn get(&self, name: &str) -> &str {
        self.0.get(name).map_or("", |text| text.trim())
    }

    pub fn set(&mut self, name: &str, text: impl Into<String>) {
        self.0.insert(name.to_owned(), text.into());
    }

    pub fn is_checked(&self, name: &str) -> bool {
        !self.get(name).is_empty()
    }

    /// Returns a field's trimmed lines, without the blank ones.
    pub fn lines<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a str> + use<'a> {
        self.get(name).lines().map(str::trim).filter(|line| !line.is_empty())
    }

    /// Returns the input that a review passes on in hidden fields. The review has its own buttons
    /// and reason field.
    pub fn reviewed_fields(&self) -> impl Iterator<Item = (&String, &String)> {
        self.0.iter().filter(|(name, text)| {
            !text.is_empty() && !["step", Field::Reason.key()].contains(&name.as_str())
        })
    }

    pub fn scope(&self) -> &str {
        self.get(Field::Scope.key())
    }

    pub fn reason(&self) -> &str {
        self.get(Field::Reason.key())
    }

    /// Returns the revision that the user saw. A form without one can't replace a policy.
    pub fn revision(&self) -> i64 {
        self.get("revision").parse().unwrap_or(StoredPolicy::ABSENT)
    }

    pub fn is_new(&self) -> bool {
        self.revision() == StoredPolicy::ABSENT
    }

    pub fn set_revision(&mut self, revision: i64) {
        self.set("revision", revision.to_string());
    }

    pub fn step(&self) -> FormStep {
        match self.get("step") {
            "edit" => FormStep::Edit,
            "save" => FormStep::Save,
            _ => FormStep::Review,
        }
    }

    /// Reads the policy of `scope`. Malformed fields are left unset and reported, so that the
    /// others can still be validated.
    pub fn parse(&self, scope: Scope) -> (Policy, Vec<InvalidField>) {
        let text = |field: PolicyField| self.get(field.into_str());
        let lines = |field: PolicyField| self.lines(field.into_str());
        let versions = text(PolicyField::Versions)
            .split(|c: char| c.is_whitespace() || [',', '，'].contains(&c));
        let mut errors = Vec::new();
        let mut policy = Policy {
            team: text(PolicyField::Team).to_owned(),
            contact: text(PolicyField::Contact).to_owned(),
            presets: Preset::iter().filter(|preset| self.is_checked(preset.into_str())).collect(),
            versions: versions.filter(|version| !version.is_empty()).map(str::to_owned).collect(),
            pods: PodAllowLists {
                tolerations: self.allow_list(PolicyField::Tolerations),
                node_selectors: self.allow_list(PolicyField::NodeSelectors),
                labels: self.allow_list(PolicyField::Labels),
                annotations: self.allow_list(PolicyField::Annotations),
                service_accounts: self.allow_list(PolicyField::ServiceAccounts),
                priority_classes: self.allow_list(PolicyField::PriorityClasses),
            },
            pod_defaults: lines(PolicyField::PodDefaults).map(str::to_owned).collect(),
            rules: or_report(self.rules(), &mut errors),
            time_zone: text(PolicyField::TimeZone).to_owned(),
            windows: or_report(
                parse_entries(PolicyField::Windows, lines(PolicyField::Windows)),
                &mut errors,
            ),
            freezes: or_report(
                parse_entries(PolicyField::Freezes, lines(PolicyField::Freezes)),
                &mut errors,
            ),
            backups: or_report(
                parse_choice(PolicyField::Backups, text(PolicyField::Backups)),
                &mut errors,
            ),
            znode_reasons: or_report(
                parse_choice(PolicyField::ZnodeReasons, text(PolicyField::ZnodeReasons)),
                &mut errors,
            ),
            ..Policy::new(scope)
        };
        for resource in Resource::iter() {
            let input = Some(text(ceiling_field(resource))).filter(|input| !input.is_empty());
            policy.ceilings.set(resource, or_report(parse_ceiling(resource, input), &mut errors));
        }
        (policy.normalized(), errors)
    }

    fn allow_list(&self, field: PolicyField) -> Option<Vec<String>> {
        match self.get(field.into_str()) {
            "" => None,
            NOTHING => Some(Vec::new()),
            _ => Some(self.lines(field.into_str()).map(str::to_owned).collect()),
        }
    }

    fn rules(&self) -> Result<BTreeMap<PolicyAction, Rule>, InvalidField> {
        let choices =
            PolicyAction::iter().map(|action| (action.into_str(), self.get(action.into_str())));
        choices
            .filter(|(_, rule)| !rule.is_empty())
            .map(|(action, rule)| parse_rule(action, rule))
            .collect()
    }
}

fn or_report<T: Default>(result: Result<T, InvalidField>, errors: &mut Vec<InvalidField>) -> T {
    result.unwrap_or_else(|error| {
        errors.push(error);
        T::default()
    })
}

pub const fn ceiling_field(resource: Resource) -> PolicyField {
    match resource {
        Resource::Ensembles => PolicyField::MaxEnsembles,
        Resource::Members => PolicyField::MaxMembers,
        Resource::Cpu => PolicyField::MaxCpu,
        Resource::Memory => PolicyField::MaxMemory,
        Resource::Storage => PolicyField::MaxStorage,
    }
}

pub fn parse_ceiling(resource: Resource, input: Option<&str>) -> Result<Option<u64>, InvalidField> {
    input
        .map(|input| parse_amount(resource, input))
        .transpose()
        .map_err(|error| ceiling_field(resource).invalid(error))
}

/// Parses windows or freezes, and fails with the first malformed one.
pub fn parse_entries<T>(
    field: PolicyField,
    entries: impl IntoIterator<Item: AsRef<str>>,
) -> Result<Vec<T>, InvalidField>
where
    T: std::str::FromStr<Err: Into<FieldError>>,
{
    entries
        .into_iter()
        .map(|entry| T::from_str(entry.as_ref()).map_err(|error| field.invalid(error)))
        .collect()
}

/// Parses a field that has one of a few keys, or is empty.
pub fn parse_choice<T: std::str::FromStr>(
    field: PolicyField,
    key: &str,
) -> Result<Option<T>, InvalidField> {
    match key.trim() {
        "" => Ok(None),
        key => key
            .parse()
            .map(Some)
            .map_err(|_| field.invalid(FieldError::NotOffered { value: excerpt(key) })),
    }
}

/// Parses the keys of an action and its rule.
pub fn parse_rule(action: &str, rule: &str) -> Result<(PolicyAction, Rule), InvalidField> {
    let not_offered = |value: &str| {
        PolicyField::Rules.invalid(FieldError::NotOffered { value: value.to_owned() })
    };
    Ok((
        action.parse::<PolicyAction>().map_err(|_| not_offered(action))?,
        rule.parse::<Rule>().map_err(|_| not_offered(rule))?,
    ))
}

/// Parses the scope of a policy, which has no znode path.
pub fn parse_scope(input: &str) -> Result<Scope, InvalidField> {
    let error = match input.parse::<Scope>() {
        Ok(scope) if scope.path().is_none() => return Ok(scope),
        Ok(_) => FieldError::PathNotAllowed,
        Err(_) if input.trim().is_empty() => FieldError::Missing,
        Err(_) => FieldError::NotAScope { value: input.to_owned() },
    };
    Err(InvalidField { field: Field::Scope, error })
}
