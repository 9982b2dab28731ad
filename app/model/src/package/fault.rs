//! Validation errors of a package. Their messages are in the catalogue.

use serde::{Deserialize, Serialize};

/// A validation error and the file in which it was found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackageFault {
    /// The file within the package; empty for the archive itself.
    pub file: String,
    pub wrong: PackageWrong,
}

/// The reason why a package is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum PackageWrong {
    /// The archive is corrupt, or isn't a tar (plain, gzip or zstd).
    Unreadable {
        why: String,
    },
    /// The unpacked size exceeds the limit, in bytes.
    TooLarge {
        most: u64,
    },
    TooManyFiles {
        most: usize,
    },
    /// The compressed package doesn't fit into a Secret.
    TooLargeForASecret {
        most: usize,
    },
    /// A path points outside the package.
    Path,
    /// A link or a device.
    NotAFile,
    /// A required file is missing.
    Missing,
    /// Not UTF-8.
    NotText,
    /// Not a single YAML document.
    NotYaml {
        why: String,
    },
    /// A metadata field is missing or invalid.
    Field {
        field: String,
        takes: String,
    },
    /// The package isn't for ZooKeeper.
    OtherComponent {
        component: String,
    },
    /// The object's kind doesn't match its folder.
    Kind {
        found: String,
        wanted: String,
    },
    /// OpenSaola finds objects by the literal text `kind: …`, and this file formats it differently.
    KindNotPlain {
        text: String,
    },
    /// The name is missing or isn't a valid Kubernetes name.
    Name {
        found: String,
    },
    /// The file `other` has an object of the same kind and name.
    Twice {
        other: String,
    },
    /// The file refers to an object that isn't in the package.
    Unknown {
        object: String,
    },
    /// The package lacks a required object.
    Lacks {
        object: String,
    },
    /// A template can't be parsed.
    Template {
        fault: TemplateFault,
    },
    /// A CRD isn't named `<plural>.<group>`.
    DefinitionName {
        wanted: String,
    },
    /// A package with this name and version already exists. Published packages are immutable, so this one needs a new version.
    Exists {
        name: String,
    },
}

impl PackageWrong {
    /// Returns the value used in the REST API.
    pub const fn key(&self) -> &'static str {
        match self {
            PackageWrong::Unreadable { .. } => "unreadable",
            PackageWrong::TooLarge { .. } => "too_large",
            PackageWrong::TooManyFiles { .. } => "too_many_files",
            PackageWrong::TooLargeForASecret { .. } => "too_large_for_a_secret",
            PackageWrong::Path => "path",
            PackageWrong::NotAFile => "not_a_file",
            PackageWrong::Missing => "missing",
            PackageWrong::NotText => "not_text",
            PackageWrong::NotYaml { .. } => "not_yaml",
            PackageWrong::Field { .. } => "field",
            PackageWrong::OtherComponent { .. } => "other_component",
            PackageWrong::Kind { .. } => "kind",
            PackageWrong::KindNotPlain { .. } => "kind_not_plain",
            PackageWrong::Name { .. } => "name",
            PackageWrong::Twice { .. } => "twice",
            PackageWrong::Unknown { .. } => "unknown",
            PackageWrong::Lacks { .. } => "lacks",
            PackageWrong::Template { .. } => "template",
            PackageWrong::DefinitionName { .. } => "definition_name",
            PackageWrong::Exists { .. } => "exists",
        }
    }
}

/// A syntax error in a Go template.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum TemplateFault {
    /// `{{` without `}}`.
    Open { text: String },
    /// `if`, `range`, `with`, `define` or `block` without `end`.
    NoEnd { word: String },
    /// `end` or `else` outside a block.
    Stray { word: String },
}
