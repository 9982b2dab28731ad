//! Parses a package's objects one by one, then checks them against each other.

use std::collections::BTreeMap;

use menagerie_model::{
    actions::create::platform,
    opensaola::{PackageError, PackageErrorKind, TemplateError},
};
use serde_json::Value;

use super::parse_yaml;
use crate::opensaola::{archive::Files, template};

pub const BASELINE: &str = "MiddlewareBaseline";
const OPERATOR: &str = "MiddlewareOperatorBaseline";
const ACTION: &str = "MiddlewareActionBaseline";
const CONFIGURATION: &str = "MiddlewareConfiguration";
const CRD: &str = "CustomResourceDefinition";
/// The kinds allowed in each folder.
const FOLDERS: [(&str, &[&str]); 4] = [
    ("baselines", &[BASELINE, OPERATOR]),
    ("actions", &[ACTION]),
    ("configurations", &[CONFIGURATION]),
    ("crds", &[CONFIGURATION, CRD]),
];
/// Kubernetes' limit for object names.
const MAX_NAME_LEN: usize = 253;

/// An object with the file that contains it.
pub struct Object {
    pub file: String,
    pub kind: String,
    pub name: String,
    value: Value,
}

impl Object {
    /// Returns the kind and name.
    pub fn title(&self) -> String {
        format!("{} {}", self.kind, self.name)
    }

    pub fn is_crd(&self) -> bool {
        self.kind == CRD
    }

    /// Returns the name of the CRD that this object is, or that its template creates.
    pub fn crd_name(&self) -> Option<String> {
        let value: Value = if self.is_crd() {
            self.value.clone()
        } else {
            serde_saphyr::from_str(self.value["spec"]["template"].as_str()?).ok()?
        };
        if value["kind"] != CRD {
            return None;
        }
        Some(value["metadata"]["name"].as_str().unwrap_or_default().to_owned())
    }

    fn error(&self, kind: PackageErrorKind) -> PackageError {
        PackageError { file: self.file.clone(), kind }
    }
}

/// Returns the objects that parse, and appends every problem to `errors`.
pub fn read(files: &Files, errors: &mut Vec<PackageError>) -> Vec<Object> {
    let mut objects = Vec::new();
    for (path, bytes) in files {
        let folder = FOLDERS
            .iter()
            .find(|(folder, _)| path.split_once('/').is_some_and(|(first, _)| first == *folder));
        match folder {
            Some((_, kinds)) => match parse_object(path, bytes, kinds) {
                Ok(object) => {
                    if let Some(error) = find_template_error(&object.value) {
                        errors.push(object.error(PackageErrorKind::Template { error }));
                    }
                    objects.push(object);
                }
                Err(error) => errors.push(error),
            },
            // OpenSaola searches every file for objects, by the text `kind: …` alone.
            None => errors.extend(find_stray_kind(bytes).map(|found| PackageError {
                file: path.clone(),
                kind: PackageErrorKind::Kind { found: found.into(), expected: String::new() },
            })),
        }
    }
    objects
}

fn parse_object(path: &str, bytes: &[u8], kinds: &[&str]) -> Result<Object, PackageError> {
    let file_error = |kind| PackageError { file: path.to_owned(), kind };
    let (text, value) = parse_yaml(path, bytes)?;
    let kind = value["kind"].as_str().unwrap_or_default().to_owned();
    if !kinds.contains(&kind.as_str()) {
        return Err(file_error(PackageErrorKind::Kind { found: kind, expected: kinds.join(", ") }));
    }
    if kind != CRD && !text.contains(&kind_line(&kind)) {
        return Err(file_error(PackageErrorKind::KindNotPlain { text: kind_line(&kind) }));
    }
    let name = value["metadata"]["name"].as_str().unwrap_or_default().to_owned();
    if !is_object_name(&name) {
        return Err(file_error(PackageErrorKind::Name { found: name.chars().take(60).collect() }));
    }
    Ok(Object { file: path.to_owned(), kind, name, value })
}

fn is_object_name(name: &str) -> bool {
    (1..=MAX_NAME_LEN).contains(&name.len())
        && name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "-.".contains(c))
        && !name.starts_with(['-', '.'])
        && !name.ends_with(['-', '.'])
}

fn kind_line(kind: &str) -> String {
    format!("kind: {kind}")
}

fn find_stray_kind(bytes: &[u8]) -> Option<&'static str> {
    let text = String::from_utf8_lossy(bytes);
    [BASELINE, OPERATOR, ACTION, CONFIGURATION]
        .into_iter()
        .find(|kind| text.contains(&kind_line(kind)))
}

/// Returns the first template syntax error anywhere in a value.
fn find_template_error(value: &Value) -> Option<TemplateError> {
    match value {
        Value::String(text) => template::find_error(text),
        Value::Array(values) => values.iter().find_map(find_template_error),
        Value::Object(fields) => fields.values().find_map(find_template_error),
        _ => None,
    }
}

/// Checks that names are unique, that every reference resolves, and that the baselines from which
/// Menagerie creates ensembles exist.
pub fn compare(objects: &[Object], errors: &mut Vec<PackageError>) {
    let mut by_name: BTreeMap<(&str, &str), &Object> = BTreeMap::new();
    for object in objects {
        match by_name.get(&(&*object.kind, &*object.name)) {
            Some(other) => {
                errors.push(object.error(PackageErrorKind::Duplicate { other: other.file.clone() }))
            }
            None => drop(by_name.insert((&object.kind, &object.name), object)),
        }
    }
    for object in objects {
        for (kind, name) in references(object) {
            if !by_name.contains_key(&(kind, name)) {
                let unknown = format!("{kind} {name}");
                errors.push(object.error(PackageErrorKind::Unknown { object: unknown }));
            }
        }
        if let Some(gvk) = unknown_gvk(object, &by_name) {
            errors.push(object.error(PackageErrorKind::Unknown { object: gvk }));
        }
        if let Some(expected) = expected_crd_name(object) {
            errors.push(object.error(PackageErrorKind::DefinitionName { expected }));
        }
    }
    if !by_name.contains_key(&(BASELINE, platform::BASELINE)) {
        errors.push(missing_baseline(format!("{BASELINE} {}", platform::BASELINE)));
    }
    if !objects.iter().any(|object| object.kind == OPERATOR) {
        errors.push(missing_baseline(OPERATOR.to_owned()));
    }
}

fn missing_baseline(object: String) -> PackageError {
    PackageError { file: "baselines".into(), kind: PackageErrorKind::MissingObject { object } }
}

/// Returns the objects that a baseline refers to: its operator baseline, pre-actions and
/// configurations.
fn references(object: &Object) -> Vec<(&str, &str)> {
    let mut references = Vec::new();
    if object.kind != BASELINE && object.kind != OPERATOR {
        return references;
    }
    let spec = &object.value["spec"];
    if object.kind == BASELINE
        && let Some(name) = spec["operatorBaseline"]["name"].as_str()
    {
        references.push((OPERATOR, name));
    }
    for (field, kind) in [("preActions", ACTION), ("configurations", CONFIGURATION)] {
        for item in spec[field].as_array().into_iter().flatten() {
            references.push((kind, item["name"].as_str().unwrap_or_default()));
        }
    }
    references
}

/// Returns a baseline's `gvkName` if its operator baseline doesn't define it.
fn unknown_gvk(object: &Object, by_name: &BTreeMap<(&str, &str), &Object>) -> Option<String> {
    if object.kind != BASELINE {
        return None;
    }
    let reference = &object.value["spec"]["operatorBaseline"];
    let operator = by_name.get(&(OPERATOR, reference["name"].as_str()?))?;
    let name = reference["gvkName"].as_str().unwrap_or_default();
    let is_defined = operator.value["spec"]["gvks"]
        .as_array()
        .into_iter()
        .flatten()
        .any(|gvk| gvk["name"] == name);
    (!is_defined).then(|| format!("gvks {name}"))
}

/// Returns the name that a CRD must have, if its actual name differs.
fn expected_crd_name(object: &Object) -> Option<String> {
    let spec = &object.value["spec"];
    let expected = format!("{}.{}", spec["names"]["plural"].as_str()?, spec["group"].as_str()?);
    (object.is_crd() && expected != object.name).then_some(expected)
}
