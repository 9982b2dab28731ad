//! Validation errors of a package. Their messages are in the catalogue.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

/// A validation error and the file in which it was found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackageError {
    /// The file within the package; empty for the archive itself.
    pub file: String,
    #[serde(rename = "wrong")]
    pub kind: PackageErrorKind,
}

/// The reason why a package is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum PackageErrorKind {
    /// The archive is corrupt, or isn't a tar (plain, gzip or zstd).
    Unreadable {
        #[serde(rename = "why")]
        reason: String,
    },
    /// The unpacked size exceeds the limit, in bytes.
    TooLarge {
        #[serde(rename = "most")]
        max: u64,
    },
    TooManyFiles {
        #[serde(rename = "most")]
        max: usize,
    },
    /// The compressed package doesn't fit into a Secret.
    #[strum(serialize = "too_large_for_a_secret")]
    TooLargeForASecret {
        #[serde(rename = "most")]
        max: usize,
    },
    /// A path points outside the package.
    Path,
    /// A link or a device.
    #[strum(serialize = "not_a_file")]
    NotAFile,
    /// A required file is missing.
    Missing,
    /// Not UTF-8.
    NotText,
    /// Not a single YAML document.
    NotYaml {
        #[serde(rename = "why")]
        reason: String,
    },
    /// A metadata field is missing or invalid.
    Field {
        field: String,
        #[serde(rename = "takes")]
        expected: String,
    },
    /// The package isn't for ZooKeeper.
    OtherComponent { component: String },
    /// The object's kind doesn't match its folder.
    Kind {
        found: String,
        #[serde(rename = "wanted")]
        expected: String,
    },
    /// OpenSaola finds objects by the literal text `kind: …`, and this file formats it differently.
    KindNotPlain { text: String },
    /// The name is missing or isn't a valid Kubernetes name.
    Name { found: String },
    /// The file `other` has an object of the same kind and name.
    #[serde(rename = "twice")]
    #[strum(serialize = "twice")]
    Duplicate { other: String },
    /// The file refers to an object that isn't in the package.
    Unknown { object: String },
    /// The package lacks a required object.
    #[serde(rename = "lacks")]
    #[strum(serialize = "lacks")]
    MissingObject { object: String },
    /// A template can't be parsed.
    Template {
        #[serde(rename = "fault")]
        error: TemplateError,
    },
    /// A CRD isn't named `<plural>.<group>`.
    DefinitionName {
        #[serde(rename = "wanted")]
        expected: String,
    },
    /// A package with this name and version already exists. Published packages are immutable, so
    /// this one needs a new version.
    Exists { name: String },
}

/// A syntax error in a Go template.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum TemplateError {
    /// `{{` without `}}`.
    Open { text: String },
    /// `if`, `range`, `with`, `define` or `block` without `end`.
    NoEnd {
        #[serde(rename = "word")]
        keyword: String,
    },
    /// `end` or `else` outside a block.
    Stray {
        #[serde(rename = "word")]
        keyword: String,
    },
}
