//! Validates and normalises the values of a pod template.

use std::collections::BTreeSet;

use menagerie_model::{
    actions::{
        create::{platform::normalize_quantity, stackable},
        pod_template::{
            NodeRule, PodFieldError, PodKey, PodTemplateSource, PodValueFormat, Toleration,
            jvm_options, pairs, probe,
        },
    },
    form_field::FieldError,
    kubernetes::{pod::is_domain, quantity::Quantity},
};

use crate::actions::create::check::{MIN_CPU, MIN_HEAP_MB, MIN_MEMORY, check_heap_share};

/// Validates and normalises the input.
pub fn check_value(
    key: PodKey,
    source: PodTemplateSource,
    input: &str,
) -> Result<String, FieldError> {
    match key.format() {
        PodValueFormat::Quantity => check_quantity(key, source, input.trim()),
        PodValueFormat::Mebibytes => check_heap(input.trim()),
        PodValueFormat::Pairs => pairs::check(source, key, input).map_err(FieldError::Pod),
        PodValueFormat::Taints => check_tolerations(input).map_err(FieldError::Pod),
        PodValueFormat::NodeRules => check_node_rules(input).map_err(FieldError::Pod),
        PodValueFormat::JvmOptions => jvm_options::check(input).map_err(FieldError::Pod),
        PodValueFormat::Probe => probe::check(key, input).map_err(FieldError::Pod),
        PodValueFormat::Name => check_name(input.trim()).map_err(FieldError::Pod),
        PodValueFormat::Names => check_names(input).map_err(FieldError::Pod),
        PodValueFormat::OneOf(choices) => {
            match choices.iter().find(|choice| **choice == input.trim()) {
                Some(choice) => Ok((*choice).to_owned()),
                None => Err(FieldError::NotOffered { value: input.trim().to_owned() }),
            }
        }
    }
}

fn check_quantity(
    key: PodKey,
    source: PodTemplateSource,
    input: &str,
) -> Result<String, FieldError> {
    let (min_text, min) = if key == PodKey::Memory { MIN_MEMORY } else { MIN_CPU };
    match Quantity::parse(input) {
        None => Err(FieldError::NotAQuantity { value: input.to_owned() }),
        Some(quantity) if quantity < min => Err(FieldError::TooSmall { min: min_text.to_owned() }),
        // The Stackable operator only parses memory with a binary unit.
        Some(_) if (source, key) == (PodTemplateSource::Stackable, PodKey::Memory) => {
            Ok(stackable::format_memory(input))
        }
        Some(_) => Ok(normalize_quantity(input)),
    }
}

fn check_heap(input: &str) -> Result<String, FieldError> {
    let is_digits = input.bytes().all(|byte| byte.is_ascii_digit());
    let number = if is_digits { input.parse::<u32>().ok() } else { None };
    match number {
        None => Err(FieldError::NotANumber { value: input.to_owned() }),
        Some(heap_mb) if heap_mb < MIN_HEAP_MB => {
            Err(FieldError::TooSmall { min: MIN_HEAP_MB.to_string() })
        }
        Some(heap_mb) => Ok(heap_mb.to_string()),
    }
}

/// Checks that the heap leaves enough of the memory limit free. Passes if either is unknown.
pub(crate) fn check_heap_fits(
    memory: Option<&str>,
    heap_mb: Option<&str>,
) -> Result<(), FieldError> {
    let parsed =
        memory.and_then(Quantity::parse).zip(heap_mb.and_then(|heap_mb| heap_mb.parse().ok()));
    parsed.map_or(Ok(()), |(memory, heap_mb)| check_heap_share(heap_mb, memory))
}

fn check_name(name: &str) -> Result<String, PodFieldError> {
    if is_domain(name) {
        Ok(name.to_owned())
    } else {
        Err(PodFieldError::NotAName { name: name.to_owned() })
    }
}

/// Returns the names as sorted lines, or the first error. Commas and spaces separate them too.
fn check_names(input: &str) -> Result<String, PodFieldError> {
    let words = input
        .split(|c: char| c.is_whitespace() || [',', '，'].contains(&c))
        .filter(|word| !word.is_empty());
    let names: BTreeSet<String> = words.map(check_name).collect::<Result<_, _>>()?;
    Ok(Vec::from_iter(names).join("\n"))
}

/// Returns the tolerations as sorted lines, or the first error.
fn check_tolerations(input: &str) -> Result<String, PodFieldError> {
    let mut lines: Vec<String> = Vec::new();
    for line in input.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let toleration = Toleration::parse(line)
            .ok_or_else(|| PodFieldError::NotAToleration { line: line.to_owned() })?;
        let normalized = toleration.to_string();
        if lines.contains(&normalized) {
            return Err(PodFieldError::Duplicate { key: normalized });
        }
        lines.push(normalized);
    }
    lines.sort();
    Ok(lines.join("\n"))
}

/// Returns the rules as sorted lines, or the first error.
fn check_node_rules(input: &str) -> Result<String, PodFieldError> {
    let parse = |line: &str| {
        NodeRule::parse(line)
            .map(|rule| rule.to_string())
            .ok_or_else(|| PodFieldError::NotANodeRule { line: line.into() })
    };
    let lines: BTreeSet<String> = input
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .map(parse)
        .collect::<Result<_, _>>()?;
    Ok(Vec::from_iter(lines).join("\n"))
}
