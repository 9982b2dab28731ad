use menagerie_model::package::{PackageWrong, TemplateFault};

use crate::number::bytes;

pub fn wrong(wrong: &PackageWrong) -> String {
    match wrong {
        PackageWrong::Unreadable { why } => format!("Not a valid tar archive (plain, gzip or zstd): {why}."),
        PackageWrong::TooLarge { most } => format!("Larger than {} when unpacked.", bytes(*most)),
        PackageWrong::TooManyFiles { most } => format!("More than {most} files."),
        PackageWrong::TooLargeForASecret { most } => {
            format!("Larger than {} when compressed, too large for a Secret.", bytes(*most as u64))
        }
        PackageWrong::Path => "The path points outside the package.".into(),
        PackageWrong::NotAFile => "Links and devices are not allowed.".into(),
        PackageWrong::Missing => "Missing.".into(),
        PackageWrong::NotText => "Not UTF-8.".into(),
        PackageWrong::NotYaml { why } => format!("Not a single YAML document: {why}"),
        PackageWrong::Field { field, takes } => format!("“{field}” is missing or not of the form {takes}."),
        PackageWrong::OtherComponent { component } => {
            format!("This is a {component} package. Only ZooKeeper packages can be published here.")
        }
        PackageWrong::Kind { found, wanted } if wanted.is_empty() => {
            format!("Contains “kind: {found}” in the wrong folder; OpenSaola would still read it.")
        }
        PackageWrong::Kind { found, wanted } => format!("Its kind is “{found}”; in this folder it must be {wanted}."),
        PackageWrong::KindNotPlain { text } => format!("OpenSaola expects the exact text “{text}”, which is missing."),
        PackageWrong::Name { found } if found.is_empty() => "metadata.name is missing.".into(),
        PackageWrong::Name { found } => format!("“{found}” is not a valid Kubernetes name."),
        PackageWrong::Twice { other } => format!("{other} has an object of the same kind and name."),
        PackageWrong::Unknown { object } => format!("Refers to {object}, which is not in the package."),
        PackageWrong::Lacks { object } => format!("{object} is missing; ensembles can't be created without it."),
        PackageWrong::Template { fault } => format!("Invalid template: {}.", template(fault)),
        PackageWrong::DefinitionName { wanted } => format!("The definition must be named {wanted}."),
        PackageWrong::Exists { name } => {
            format!("{name} is already published and can't be changed. Use another version.")
        }
    }
}

fn template(fault: &TemplateFault) -> String {
    match fault {
        TemplateFault::Open { text } => format!("“{{{{{text}” is not closed"),
        TemplateFault::NoEnd { word } => format!("“{word}” has no “end”"),
        TemplateFault::Stray { word } => format!("“{word}” belongs to nothing"),
    }
}
