//! Validation of the form for a new operator.
//!
//! The package's templates insert these values verbatim, and OpenSaola checks none of them. An
//! empty registry, for example, results in a third party's image.

use crate::checkbox;
use menagerie_model::{
    actions::create::platform::is_yaml_string,
    form_field::{Field, FieldError, InvalidField},
    name::{LabelError, MAX_LABEL_LEN, check_label},
    opensaola::operator::{OperatorSpec, Topology, parse_watch_namespaces},
};
use serde::{Deserialize, Serialize};

/// Leaves space for suffixes: `-zookeeper-operator` on the service account, and a hash on the pods.
const MAX_NAME_LEN: u8 = 40;

const MAX_REPOSITORY_LEN: u16 = 200;

/// The raw form input, retained so that it survives a validation error. It is passed in the URL and
/// holds no secrets.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct OperatorForm {
    pub cluster: String,
    /// An existing namespace.
    pub namespace: String,
    pub name: String,
    /// The key of a `Topology`.
    pub topology: String,
    /// The registry of the operator's image, with its port.
    pub repository: String,
    /// The project within the registry.
    pub project: String,
    /// Comma-separated namespaces to watch. Empty means all.
    pub watch: String,
    /// Whether to see the review.
    #[serde(with = "checkbox")]
    pub review: bool,
}

impl Default for OperatorForm {
    fn default() -> Self {
        let text = String::from;
        Self {
            cluster: text(""),
            namespace: text(""),
            name: text(""),
            topology: text(Topology::Standard.into_str()),
            repository: text(""),
            project: text("middleware"),
            watch: text(""),
            review: false,
        }
    }
}

/// Validates the form. On failure, returns all errors in field order.
pub fn check(
    form: &OperatorForm,
    namespaces: &[String],
) -> Result<OperatorSpec, Vec<InvalidField>> {
    let mut errors = Vec::new();
    let mut record = |field, result: Result<(), FieldError>| {
        errors.extend(result.err().map(|error| InvalidField { field, error }))
    };
    let [namespace, name, repository, project, watch] =
        [&form.namespace, &form.name, &form.repository, &form.project, &form.watch]
            .map(|text| text.trim().to_owned());
    let topology = form.topology.trim().parse::<Topology>().ok();
    record(
        Field::Namespace,
        require(&namespace).and_then(|()| check_namespace(&namespace, namespaces)),
    );
    record(Field::Name, check_name(&name));
    record(
        Field::Topology,
        topology
            .map(drop)
            .ok_or_else(|| FieldError::NotOffered { value: form.topology.trim().to_owned() }),
    );
    record(
        Field::Repository,
        require(&repository).and_then(|()| check_image_part(&repository, is_registry)),
    );
    record(Field::Project, require(&project).and_then(|()| check_image_part(&project, is_project)));
    record(
        Field::Watch,
        if watch.is_empty() {
            Ok(())
        } else {
            watch.split(',').try_for_each(|entry| check_watch_entry(entry.trim(), namespaces))
        },
    );
    match topology {
        Some(topology) if errors.is_empty() => {
            let watch =
                Some(parse_watch_namespaces(&watch).join(",")).filter(|watch| !watch.is_empty());
            Ok(OperatorSpec { namespace, name, topology, repository, project, watch })
        }
        _ => Err(errors),
    }
}

fn require(text: &str) -> Result<(), FieldError> {
    if text.is_empty() { Err(FieldError::Missing) } else { Ok(()) }
}

/// Checks that the namespace exists. It is never created for an operator, because the image pull
/// secret must already be in it.
fn check_namespace(namespace: &str, namespaces: &[String]) -> Result<(), FieldError> {
    check_label(namespace, MAX_LABEL_LEN).map_err(FieldError::Label)?;
    let exists = namespaces.iter().any(|known| known == namespace);
    if exists { Ok(()) } else { Err(FieldError::NotOffered { value: namespace.to_owned() }) }
}

/// Checks one entry of the watch list. An empty entry is rejected, because it would mean all
/// namespaces.
fn check_watch_entry(namespace: &str, namespaces: &[String]) -> Result<(), FieldError> {
    require(namespace).and_then(|()| check_namespace(namespace, namespaces))
}

fn check_name(name: &str) -> Result<(), FieldError> {
    require(name)?;
    check_label(name, MAX_NAME_LEN).map_err(FieldError::Label)?;
    if name.starts_with(|c: char| c.is_ascii_digit()) {
        return Err(FieldError::Label(LabelError::LetterFirst));
    }
    if is_yaml_string(name) { Ok(()) } else { Err(FieldError::NotText { value: name.to_owned() }) }
}

fn check_image_part(text: &str, is_valid: impl Fn(&str) -> bool) -> Result<(), FieldError> {
    if text.len() > usize::from(MAX_REPOSITORY_LEN) {
        return Err(FieldError::TooLong { limit: MAX_REPOSITORY_LEN });
    }
    if is_valid(text) { Ok(()) } else { Err(FieldError::NotAnImagePart { value: text.to_owned() }) }
}

/// Returns whether `text` is a host with an optional port.
fn is_registry(text: &str) -> bool {
    let (host, port) = text.split_once(':').map_or((text, None), |(host, port)| (host, Some(port)));
    host.split('.').all(|label| check_label(label, MAX_LABEL_LEN).is_ok())
        && port.is_none_or(is_port)
}

fn is_port(port: &str) -> bool {
    !port.starts_with('0')
        && port.chars().all(|c| c.is_ascii_digit())
        && port.parse::<u16>().is_ok()
}

/// Returns whether `text` is valid between the registry and the name in an image reference.
fn is_project(text: &str) -> bool {
    let is_alphanumeric =
        |c: Option<char>| c.is_some_and(|c| c.is_ascii_lowercase() || c.is_ascii_digit());
    let part = |part: &str| {
        let mut chars = part.chars();
        let has_valid_chars =
            part.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "._-".contains(c));
        is_alphanumeric(chars.next())
            && is_alphanumeric(part.chars().last())
            && has_valid_chars
            && !part.contains("..")
    };
    text.split('/').all(part)
}

#[cfg(test)]
mod tests;
