//! Validates a package offline, and reports every error with its file.
//!
//! OpenSaola has no such check. It disables the current package before it reads the new one, which
//! may then prove unreadable.

mod metadata;
mod objects;

use menagerie_model::opensaola::{PackageCheck, PackageError, PackageErrorKind};
use sha2::{Digest, Sha256};

use self::objects::Object;
use super::archive::{self, Files};

/// A Secret holds 1 MiB, and its names need a little of that.
const MAX_SECRET_BYTES: usize = 1_000_000;

/// The result of a check, with the archive for the Secret. The archive is empty if it could not be
/// built.
pub struct CheckedPackage {
    pub check: PackageCheck,
    pub archive: Vec<u8>,
    /// The names of the baselines from which ensembles can be created.
    pub baselines: Vec<String>,
}

/// Checks an archive in isolation, without regard to the packages already on a cluster.
pub fn check(archive: &[u8]) -> CheckedPackage {
    let mut checked = CheckedPackage {
        check: PackageCheck::default(),
        archive: Vec::new(),
        baselines: Vec::new(),
    };
    match archive::unpack(archive) {
        Ok(files) => checked.inspect(&files),
        Err(error) => checked.check.errors.push(error),
    }
    checked
}

impl CheckedPackage {
    fn inspect(&mut self, files: &Files) {
        let check = &mut self.check;
        check.files = files.len();
        let metadata = metadata::read(files, &mut check.errors);
        let objects = objects::read(files, &mut check.errors);
        objects::compare(&objects, &mut check.errors);
        self.baselines = objects
            .iter()
            .filter(|object| object.kind == objects::BASELINE)
            .map(|object| object.name.clone())
            .collect();
        check.objects =
            objects.iter().filter(|object| !object.is_crd()).map(Object::title).collect();
        check.definitions = objects.iter().filter_map(Object::crd_name).collect();
        if let Some(metadata) = metadata {
            let root = format!("{}-{}", metadata.component, metadata.version);
            check.name = root.to_lowercase();
            check.component = metadata.component;
            check.version = metadata.version;
            check.app_versions = metadata.app_versions;
            self.pack(&root, files);
        }
    }

    fn pack(&mut self, root: &str, files: &Files) {
        match archive::pack(root, files) {
            Ok(packed) if packed.len() <= MAX_SECRET_BYTES => {
                self.check.packed = packed.len();
                self.check.sha256 = hex::encode(Sha256::digest(&packed));
                self.archive = packed;
            }
            Ok(_) => {
                let kind = PackageErrorKind::TooLargeForASecret { max: MAX_SECRET_BYTES };
                self.check.errors.push(archive::archive_error(kind));
            }
            Err(error) => {
                let kind = PackageErrorKind::Unreadable { reason: error.to_string() };
                self.check.errors.push(archive::archive_error(kind));
            }
        }
    }
}

/// Returns a file's text and its parsed YAML.
fn parse_yaml(path: &str, bytes: &[u8]) -> Result<(String, serde_json::Value), PackageError> {
    let file_error = |kind| PackageError { file: path.to_owned(), kind };
    let text = std::str::from_utf8(bytes).map_err(|_| file_error(PackageErrorKind::NotText))?;
    let value = serde_saphyr::from_str(text).map_err(|error| {
        let message = error.to_string();
        file_error(PackageErrorKind::NotYaml {
            reason: message.lines().next().unwrap_or_default().chars().take(200).collect(),
        })
    })?;
    Ok((text.to_owned(), value))
}

#[cfg(test)]
mod tests;
