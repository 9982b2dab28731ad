use menagerie_model::opensaola::{PackageErrorKind, TemplateError};

use crate::number::bytes;

pub fn describe(error: &PackageErrorKind) -> String {
    match error {
        PackageErrorKind::Unreadable { reason } => format!("Not a valid tar archive (plain, gzip or zstd): {reason}."),
        PackageErrorKind::TooLarge { max } => format!("Larger than {} when unpacked.", bytes(*max)),
        PackageErrorKind::TooManyFiles { max } => format!("More than {max} files."),
        PackageErrorKind::TooLargeForASecret { max } => {
            format!("Larger than {} when compressed, too large for a Secret.", bytes(*max as u64))
        }
        PackageErrorKind::Path => "The path points outside the package.".into(),
        PackageErrorKind::NotAFile => "Links and devices are not allowed.".into(),
        PackageErrorKind::Missing => "Missing.".into(),
        PackageErrorKind::NotText => "Not UTF-8.".into(),
        PackageErrorKind::NotYaml { reason } => format!("Not a single YAML document: {reason}"),
        PackageErrorKind::Field { field, expected: example } => format!("“{field}” is missing or not of the form {example}."),
        PackageErrorKind::OtherComponent { component } => {
            format!("This is a {component} package. Only ZooKeeper packages can be published here.")
        }
        PackageErrorKind::Kind { found, expected } if expected.is_empty() => {
            format!("Contains “kind: {found}” in the wrong folder; OpenSaola would still read it.")
        }
        PackageErrorKind::Kind { found, expected } => format!("Its kind is “{found}”; in this folder it must be {expected}."),
        PackageErrorKind::KindNotPlain { text } => format!("OpenSaola expects the exact text “{text}”, which is missing."),
        PackageErrorKind::Name { found } if found.is_empty() => "metadata.name is missing.".into(),
        PackageErrorKind::Name { found } => format!("“{found}” is not a valid Kubernetes name."),
        PackageErrorKind::Duplicate { other } => format!("{other} has an object of the same kind and name."),
        PackageErrorKind::Unknown { object } => format!("Refers to {object}, which is not in the package."),
        PackageErrorKind::MissingObject { object } => format!("{object} is missing; ensembles can't be created without it."),
        PackageErrorKind::Template { error } => format!("Invalid template: {}.", template_error(error)),
        PackageErrorKind::DefinitionName { expected } => format!("The definition must be named {expected}."),
        PackageErrorKind::Exists { name } => {
            format!("{name} is already published and can't be changed. Use another version.")
        }
    }
}

fn template_error(error: &TemplateError) -> String {
    match error {
        TemplateError::Open { text } => format!("“{{{{{text}” is not closed"),
        TemplateError::NoEnd { keyword } => format!("“{keyword}” has no “end”"),
        TemplateError::Stray { keyword } => format!("“{keyword}” belongs to nothing"),
    }
}
