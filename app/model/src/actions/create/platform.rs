//! Prerequisites and safe values for creating an ensemble through OpenSaola.
//!
//! The package's templates paste values into YAML unescaped, and the platform validates none of
//! them. For example, a version of `3.7.2`, a line break and `replicas: 7` yields seven members.
//!
//! # Invariants
//!
//! - Values that OpenSaola would misread or drop are rejected at their field.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::kubernetes::{image::split, quantity::Quantity};

/// The package baseline that ensembles are created from.
pub const BASELINE: &str = "zookeeper-cluster";
/// One core, as in the package's own form. A limit below the request would be rejected, which only
/// shows in the ZooKeeper operator's log.
const MIN_CPU_LIMIT: Quantity = Quantity::from_units(1);
/// The image tag of each version that the package supports. For any other version it renders an
/// empty tag without an error.
const TAGS: [(&str, &str); 2] = [("3.7.2", "3.7.2"), ("3.7.1", "3.7.1-2")];

/// The package that is enabled on a cluster, and the operator that it runs there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Package {
    /// The name of its `MiddlewarePackage`, which is also its Secret's.
    pub name: String,
    pub version: String,
    /// The baseline of the `MiddlewareOperator` that is ready.
    pub operator: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadyOperator {
    /// The baseline that the operator was created from.
    pub baseline: String,
    /// The watched namespaces. Empty means all.
    pub watches: Vec<String>,
}

/// A component that a cluster still needs before OpenSaola can create ensembles.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum MissingPrerequisite {
    /// OpenSaola itself.
    Platform,
    /// An enabled ZooKeeper package.
    Package,
    /// A ready `MiddlewareOperator` for ZooKeeper.
    Operator,
}

/// Returns the registry and project of `image`, if it is the image that the package would use for
/// `version`.
pub fn repository<'a>(version: &str, image: &'a str) -> Option<&'a str> {
    let (_, tag) = TAGS.iter().find(|(known, _)| *known == version)?;
    let repository = image.strip_suffix(tag)?.strip_suffix("/zookeeper:")?;
    let is_valid = repository.contains('/') && repository.split('/').all(is_repository_part);
    is_valid.then_some(repository)
}

fn is_repository_part(part: &str) -> bool {
    part.starts_with(|c: char| c.is_ascii_alphanumeric())
        && part.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "._-:".contains(c))
}

/// Returns the values under `spec.necessary` from which the package renders `image`: the
/// repository, if there is one that fits, and the version.
pub fn image_parameters(image: &str) -> (Option<&str>, &str) {
    let (repository, tag) = split(image);
    (repository.strip_suffix("/zookeeper"), tag.split_once('-').map_or(tag, |(version, _)| version))
}

/// Returns whether `tag` is `version`, with or without a build suffix.
pub fn is_tag_of(tag: &str, version: &str) -> bool {
    tag.strip_prefix(version).is_some_and(|build| build.is_empty() || build.starts_with('-'))
}

/// Returns whether YAML parses the unquoted name as that string, rather than as a number, a boolean
/// or null.
pub fn is_yaml_string(name: &str) -> bool {
    const YAML_KEYWORDS: [&str; 9] = ["null", "true", "false", "yes", "no", "on", "off", "y", "n"];
    name.starts_with(|c: char| c.is_ascii_alphabetic())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "-.".contains(c))
        && !YAML_KEYWORDS.contains(&name.to_ascii_lowercase().as_str())
}

/// Formats a quantity as digits and an optional unit.
///
/// YAML would parse a fraction or an exponent as a number that Kubernetes rejects, and a leading
/// zero as octal.
pub fn normalize_quantity(text: &str) -> String {
    let unit = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let is_plain = unit.len() < text.len()
        && unit.chars().all(|c| c.is_ascii_alphabetic())
        && !text.starts_with('0');
    match Quantity::parse(text) {
        Some(amount) if !is_plain || unit.eq_ignore_ascii_case("e") => amount.to_string(),
        _ => text.to_owned(),
    }
}

/// Returns the CPU limit for a CPU request.
pub fn cpu_limit(request: &str) -> String {
    let request = Quantity::parse(request).unwrap_or(MIN_CPU_LIMIT);
    request.max(MIN_CPU_LIMIT).to_string()
}

/// Returns whether `namespace` is watched. An empty list means all namespaces.
pub fn is_watched(watches: &[String], namespace: &str) -> bool {
    watches.is_empty() || watches.iter().any(|watched| watched == namespace)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repository_requires_package_image_and_tag() {
        assert_eq!(
            repository("3.7.2", "registry:443/middleware/zookeeper:3.7.2"),
            Some("registry:443/middleware")
        );
        assert_eq!(
            repository("3.7.1", "registry/middleware/zookeeper:3.7.1-2"),
            Some("registry/middleware")
        );
        for (version, image) in [
            ("3.7.1", "registry/middleware/zookeeper:3.7.1"),
            ("3.8.0", "registry/middleware/zookeeper:3.8.0"),
            ("3.7.2", "registry/middleware/zk:3.7.2"),
            ("3.7.2", "middleware/zookeeper:3.7.2"),
            ("3.7.2", "registry//zookeeper:3.7.2"),
            ("3.7.2", "registry/middleware\nreplicas: 7\n/zookeeper:3.7.2"),
            ("3.7.2", "registry/{{ .Globe.Name }}/zookeeper:3.7.2"),
        ] {
            assert_eq!(repository(version, image), None, "{image}");
        }
    }

    #[test]
    fn names_that_yaml_misreads_are_detected() {
        for name in ["orders-zk", "standard", "a.b", "e3"] {
            assert!(is_yaml_string(name), "{name}");
        }
        for name in ["3", "1e3", "true", "no", "Null", "0x1f", "", "a: b", "a\nb", "{{a}}"] {
            assert!(!is_yaml_string(name), "{name}");
        }
    }

    #[test]
    fn quantity_is_normalized_to_digits_and_unit() {
        for (input, expected) in [
            ("1Gi", "1Gi"),
            ("20m", "20m"),
            ("2", "2"),
            ("0.5", "500m"),
            ("1.5Gi", "1610612736"),
            ("1e3", "1000"),
            ("1.", "1"),
            ("010", "10"),
        ] {
            assert_eq!(normalize_quantity(input), expected);
        }
    }

    #[test]
    fn cpu_limit_is_request_or_at_least_one_core() {
        assert_eq!(
            (cpu_limit("20m"), cpu_limit("1.5"), cpu_limit("2")),
            ("1".into(), "1500m".into(), "2".into())
        );
    }
}
