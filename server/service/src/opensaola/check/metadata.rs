//! Validates a package's `metadata.yaml`. Its name and version become Kubernetes names and labels,
//! so both have a strict format.

use menagerie_model::opensaola::{PackageError, PackageErrorKind};
use serde_json::Value;

use super::parse_yaml;
use crate::opensaola::archive::Files;

const FILE: &str = "metadata.yaml";
/// The only component that Menagerie publishes.
const COMPONENT: &str = "ZooKeeper";
/// A label holds 63 characters, and the rest of the Secret's name needs some of them.
const MAX_VERSION_LEN: usize = 40;

pub struct Metadata {
    pub component: String,
    pub version: String,
    pub app_versions: Vec<String>,
}

/// Parses the metadata, and appends every problem to `errors`.
pub fn read(files: &Files, errors: &mut Vec<PackageError>) -> Option<Metadata> {
    let value = match parse_yaml(FILE, files.get(FILE)?) {
        Ok((_, value)) => value,
        Err(error) => {
            errors.push(error);
            return None;
        }
    };
    let component = read_field(&value, "name", COMPONENT, |_| true, errors);
    let version = read_field(&value, "version", "1.3.1-1.0.0", is_version, errors);
    read_field(&value, "type", "mq", is_word, errors);
    if let Some(other) = component.as_ref().filter(|name| *name != COMPONENT) {
        errors.push(PackageError {
            file: FILE.into(),
            kind: PackageErrorKind::OtherComponent { component: other.clone() },
        });
        return None;
    }
    let app_versions = app_versions(&value).unwrap_or_else(|| {
        errors.push(field_error("app.version", "[\"3.7.2\"]"));
        Vec::new()
    });
    Some(Metadata { component: component?, version: version?, app_versions })
}

fn read_field(
    metadata: &Value,
    name: &str,
    example: &str,
    is_valid: fn(&str) -> bool,
    errors: &mut Vec<PackageError>,
) -> Option<String> {
    match metadata[name].as_str() {
        Some(text) if is_valid(text) => Some(text.to_owned()),
        _ => {
            errors.push(field_error(name, example));
            None
        }
    }
}

fn field_error(name: &str, example: &str) -> PackageError {
    let kind = PackageErrorKind::Field { field: name.into(), expected: example.into() };
    PackageError { file: FILE.into(), kind }
}

/// Accepts dotted numbers, optionally followed by a dash and more numbers or lowercase words. The
/// version becomes part of a Secret's name.
fn is_version(text: &str) -> bool {
    let (numbers, suffix) = match text.split_once('-') {
        Some((numbers, suffix)) => (numbers, Some(suffix)),
        None => (text, None),
    };
    text.len() <= MAX_VERSION_LEN
        && numbers.contains('.')
        && numbers.split('.').all(is_number)
        && suffix.is_none_or(|suffix| suffix.split(['.', '-']).all(is_suffix_part))
}

fn is_number(part: &str) -> bool {
    (1..=9).contains(&part.len()) && part.chars().all(|c| c.is_ascii_digit())
}

fn is_suffix_part(part: &str) -> bool {
    !part.is_empty() && part.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit())
}

fn is_word(text: &str) -> bool {
    (1..=30).contains(&text.len())
        && text.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-')
}

/// Returns the ZooKeeper versions. Each must be quoted, because YAML reads `3.10` as a number.
fn app_versions(value: &Value) -> Option<Vec<String>> {
    let versions = value["app"]["version"].as_array().filter(|versions| !versions.is_empty())?;
    versions
        .iter()
        .map(|version| version.as_str().filter(|text| is_version(text)).map(str::to_owned))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_must_be_valid_in_names_and_labels() {
        for version in ["1.3.1-1.0.0", "1.2", "3.7.2", "1.3.1-1.0.0-rc1"] {
            assert!(is_version(version), "{version}");
        }
        for version in [
            "",
            "1",
            "1.",
            "1.2-",
            "1.2-A",
            "v1.2",
            "1.2 3",
            "1.2\n",
            "1.2_3",
            "1.2-a..b",
            &format!("1.{}", "2".repeat(40)),
        ] {
            assert!(!is_version(version), "{version}");
        }
    }
}
