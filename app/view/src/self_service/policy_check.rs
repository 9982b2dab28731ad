//! Validates a policy. The server also checks its time zone.

use menagerie_model::{
    IntoEnumIterator,
    actions::pod_template::PodTemplateSource,
    form_field::{Field, FieldError, InvalidField},
    kubernetes::quantity::Quantity,
    self_service::{
        capacity::Resource,
        policy::{
            MAX_ENTRIES, Policy, PolicyError, PolicyField, allow_list::is_pattern, defaults::parse,
            validate::excerpt,
        },
    },
};

use crate::actions::pod_template::value::check_value;

/// Parses a count, or a Kubernetes quantity such as `1500m` or `20Gi`.
pub fn parse_amount(resource: Resource, input: &str) -> Result<u64, FieldError> {
    let input = input.trim();
    let amount = match resource {
        Resource::Ensembles | Resource::Members => {
            return input.parse().map_err(|_| FieldError::NotANumber { value: input.to_owned() });
        }
        Resource::Cpu => Quantity::parse(input).map(Quantity::milli),
        // `512m` is half a byte, and a common slip for `512Mi`.
        Resource::Memory | Resource::Storage if input.ends_with('m') => None,
        Resource::Memory | Resource::Storage => {
            Quantity::parse(input).map(|quantity| quantity.milli().div_ceil(1000))
        }
    };
    match amount {
        Some(amount) if amount <= MAX_AMOUNT => Ok(amount as u64),
        _ => Err(FieldError::NotAQuantity { value: input.to_owned() }),
    }
}

/// The largest amount whose digits [`Quantity::parse`] accepts.
const MAX_AMOUNT: u128 = 10_u128.pow(18) - 1;

/// Returns why this line of `pod_defaults` is invalid, if it is.
pub(crate) fn default_error(policy: &Policy, line: &str) -> Option<FieldError> {
    match parse(line) {
        Some((key, value)) if policy.pod_default(key) == Some(value) => {
            check_value(key, PodTemplateSource::StatefulSet, value).err()
        }
        _ => Some(PolicyError::NotADefault { value: excerpt(line) }.into()),
    }
}

const MAX_TEAM_CHARS: u16 = 80;

const MAX_ENTRY_CHARS: u16 = 200;

/// Returns the first error of each field of a normalised policy.
pub fn policy_errors(policy: &Policy) -> Vec<InvalidField> {
    let mut errors = Vec::new();
    if policy.scope.path().is_some() {
        errors.push(InvalidField { field: Field::Scope, error: FieldError::PathNotAllowed });
    }
    for field in PolicyField::iter() {
        if let Some(error) = field_error(policy, field) {
            errors.push(field.invalid(error));
        }
    }
    errors
}

fn field_error(policy: &Policy, field: PolicyField) -> Option<FieldError> {
    let entries = policy.entries(field)?;
    if entries.len() > usize::from(MAX_ENTRIES) {
        return Some(PolicyError::TooManyEntries.into());
    }
    let error = entries.iter().find_map(|entry| entry_error(field, entry));
    if field == PolicyField::PodDefaults {
        error.or_else(|| entries.iter().find_map(|line| default_error(policy, line)))
    } else {
        error
    }
}

fn entry_error(field: PolicyField, entry: &str) -> Option<FieldError> {
    let limit = if field == PolicyField::Team { MAX_TEAM_CHARS } else { MAX_ENTRY_CHARS };
    if entry.chars().count() > usize::from(limit) {
        Some(FieldError::TooLong { limit })
    } else if entry.chars().any(char::is_control) {
        Some(PolicyError::ControlCharacter.into())
    } else if field == PolicyField::Versions && !is_version(entry) {
        Some(PolicyError::NotAVersion { value: excerpt(entry) }.into())
    } else if let Some(key) = field.pod_key()
        && key.grants_rights()
    {
        check_value(key, PodTemplateSource::StatefulSet, entry).err()
    } else if field.pod_key().is_some_and(|key| !is_pattern(key, entry)) {
        Some(PolicyError::NotAPattern { value: excerpt(entry) }.into())
    } else {
        None
    }
}

/// Accepts numbers separated by dots, optionally with a build suffix such as `-jre-17`.
fn is_version(text: &str) -> bool {
    let (numbers, suffix) = text.split_once('-').unwrap_or((text, ""));
    let is_number = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    numbers.split('.').all(is_number)
        && !text.ends_with('-')
        && suffix.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c))
}

#[cfg(test)]
mod tests {
    use menagerie_model::self_service::policy::PodAllowLists;
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn parse_rejects_invalid_amounts() {
        for (resource, input) in [
            (Resource::Members, "1.5"),
            (Resource::Cpu, "-1"),
            (Resource::Memory, "512m"),
            (Resource::Storage, "99Ei"),
        ] {
            assert!(parse_amount(resource, input).is_err(), "{input}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn accepted_amount_survives_formatting(input in "[0-9]{1,18}(\\.[0-9]{1,3})?(m|k|Ki|Mi|G|Gi|Ti|Ei|e3)?|.{0,8}") {
            for resource in Resource::iter() {
                if let Ok(amount) = parse_amount(resource, &input) {
                    prop_assert_eq!(parse_amount(resource, &resource.format(amount)), Ok(amount));
                }
            }
        }
    }

    fn strings(items: &[&str]) -> Vec<String> {
        items.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn allow_lists_accept_keys_pairs_and_wildcards() {
        let lists = PodAllowLists {
            tolerations: Some(strings(&["pool=orders", "spot"])),
            node_selectors: Some(Vec::new()),
            labels: Some(strings(&["example.com/*", "team"])),
            ..PodAllowLists::default()
        };
        assert_eq!(
            policy_errors(&Policy { pods: lists, ..Policy::new("alpha/orders".parse().unwrap()) }),
            []
        );
    }

    #[test]
    fn errors_name_each_invalid_field() {
        let invalid = Policy {
            team: "x".repeat(81),
            contact: "a\0b".into(),
            versions: strings(&["3.9", "3.x"]),
            pods: PodAllowLists {
                tolerations: Some(strings(&["pool=a:NoSchedule"])),
                ..PodAllowLists::default()
            },
            windows: vec!["Mon 09:00-10:00".parse().unwrap(); 51],
            ..Policy::new("alpha:/config".parse().unwrap())
        };
        let errors = policy_errors(&invalid.normalized());
        assert_eq!(errors[0].field, Field::Scope);
        let expected = [
            PolicyField::Team.invalid(FieldError::TooLong { limit: 80 }),
            PolicyField::Contact.invalid(PolicyError::ControlCharacter),
            PolicyField::Versions.invalid(PolicyError::NotAVersion { value: "3.x".into() }),
            PolicyField::Tolerations
                .invalid(PolicyError::NotAPattern { value: "pool=a:NoSchedule".into() }),
            PolicyField::Windows.invalid(PolicyError::TooManyEntries),
        ];
        assert_eq!(errors[1..], expected);
    }
}
