//! Cross-checks the objects of a package.

use std::collections::BTreeMap;

use menagerie_model::{
    action::create::platform,
    package::{PackageError, PackageErrorKind},
};

use super::{ACTION, BASELINE, CONFIGURATION, OPERATOR, Object};

/// Checks that names are unique, that every reference resolves, and that the baselines from which Menagerie creates ensembles exist.
pub fn compare(objects: &[Object], errors: &mut Vec<PackageError>) {
    let mut by_name: BTreeMap<(&str, &str), &Object> = BTreeMap::new();
    for object in objects {
        match by_name.get(&(&*object.kind, &*object.name)) {
            Some(other) => errors.push(object.error(PackageErrorKind::Duplicate { other: other.file.clone() })),
            None => drop(by_name.insert((&object.kind, &object.name), object)),
        }
    }
    for object in objects {
        let unknown = |object: String| PackageErrorKind::Unknown { object };
        for (kind, name) in references(object).filter(|reference| !by_name.contains_key(reference)) {
            errors.push(object.error(unknown(format!("{kind} {name}"))));
        }
        errors.extend(unknown_gvk(object, &by_name).map(|gvk| object.error(unknown(gvk))));
        errors.extend(expected_crd_name(object).map(|expected| object.error(PackageErrorKind::DefinitionName { expected })));
    }
    let title = |kind: &str, name: &str| format!("{kind} {name}").trim_end().to_owned();
    if !by_name.contains_key(&(BASELINE, platform::BASELINE)) {
        errors.push(PackageError {
            file: "baselines".into(),
            kind: PackageErrorKind::MissingObject { object: title(BASELINE, platform::BASELINE) },
        });
    }
    if !objects.iter().any(|object| object.kind == OPERATOR) {
        errors.push(PackageError { file: "baselines".into(), kind: PackageErrorKind::MissingObject { object: title(OPERATOR, "") } });
    }
}

/// Returns the objects that a baseline refers to: its operator baseline, pre-actions and configurations.
fn references(object: &Object) -> impl Iterator<Item = (&str, &str)> {
    let spec = &object.value["spec"];
    let is_baseline = [BASELINE, OPERATOR].contains(&object.kind.as_str());
    let list = move |field: &str, kind: &'static str| {
        let items = spec[field].as_array().into_iter().flatten().filter(move |_| is_baseline);
        items.map(move |item| (kind, item["name"].as_str().unwrap_or_default()))
    };
    let operator = spec["operatorBaseline"]["name"].as_str().filter(|_| object.kind == BASELINE).map(|name| (OPERATOR, name));
    operator.into_iter().chain(list("preActions", ACTION)).chain(list("configurations", CONFIGURATION))
}

/// Returns a baseline's `gvkName` if its operator baseline doesn't define it.
fn unknown_gvk(object: &Object, by_name: &BTreeMap<(&str, &str), &Object>) -> Option<String> {
    let reference = &object.value["spec"]["operatorBaseline"];
    let operator = by_name.get(&(OPERATOR, reference["name"].as_str().filter(|_| object.kind == BASELINE)?))?;
    let name = reference["gvkName"].as_str().unwrap_or_default();
    let is_defined = operator.value["spec"]["gvks"].as_array().into_iter().flatten().any(|gvk| gvk["name"] == name);
    (!is_defined).then(|| format!("gvks {name}"))
}

/// Returns the name that a CRD must have, if its actual name differs.
fn expected_crd_name(object: &Object) -> Option<String> {
    let spec = &object.value["spec"];
    let expected = format!("{}.{}", spec["names"]["plural"].as_str()?, spec["group"].as_str()?);
    (object.is_crd() && expected != object.name).then_some(expected)
}
