//! Reads the files of `apply` and `diff`.

use std::{
    fs,
    io::{self, Read},
    path::{Path, PathBuf},
};

use menagerie_core::text::decode;
use menagerie_wire::declared::Declarations;
use serde_saphyr::{Error as YamlError, MessageFormatter, UserMessageFormatter};

use super::outline::Outline;
use crate::{Failure, progress};

const MAX_FILE_MIB: u64 = 4;

pub struct File {
    pub path: PathBuf,
    /// The lists of all its documents, joined.
    pub content: Declarations,
    outline: Outline,
}

impl File {
    pub fn parse(path: &Path, text: &str) -> Result<Self, String> {
        let mut file = Self {
            path: path.to_owned(),
            content: Declarations::default(),
            outline: Outline::new(text),
        };
        // Templates often put numbers in quotes.
        let options = serde_saphyr::options! { coerce_quoted_scalars: true };
        let documents: Vec<Declarations> =
            serde_saphyr::from_str_multiple_with_options::<Declarations, _>(text, options)
                .map_err(|error| file.describe(error.without_snippet()))?;
        for Declarations {
            policies,
            bindings,
            receivers,
            ensembles,
            addresses,
            backups,
            schedules,
            moves,
            shared,
            tenants,
        } in documents
        {
            file.content.policies.extend(policies);
            file.content.addresses.extend(addresses);
            file.content.moves.extend(moves);
            file.content.shared.extend(shared);
            file.content.tenants.extend(tenants);
            file.content.bindings.extend(bindings);
            file.content.receivers.extend(receivers);
            file.content.ensembles.extend(ensembles);
            file.content.backups.extend(backups);
            file.content.schedules.extend(schedules);
        }
        Ok(file)
    }

    /// Formats `FILE:LINE: FIELD`.
    pub fn locate(&self, field: &str) -> String {
        format!("{}:{}: {field}", self.path.display(), self.outline.line_of(field))
    }

    /// Describes an error without quoting its line, in case that holds a secret by mistake.
    fn describe(&self, error: &YamlError) -> String {
        let message = match error {
            YamlError::NullIntoString { .. } => {
                "the value is missing. Put text that starts with `#` in quotes".into()
            }
            YamlError::InvalidScalar { ty: "u16" | "u32" | "u64", .. } => {
                "expected a whole number, from 0 to the field's limit".into()
            }
            YamlError::Unexpected { expected: "sequence start", .. } => {
                "expected a list, such as `[a, b]`".into()
            }
            YamlError::Unexpected { expected: "mapping start", .. } => {
                "expected `key: value` pairs, with a plain space after the colon".into()
            }
            _ => UserMessageFormatter.format_message(error),
        };
        let path = self.path.display();
        let Some(location) = error.location() else { return format!("{path}: {message}") };
        let field = self.outline.field_at((location.line(), location.column()));
        // Only entries have required fields, and the parser reports a missing one at another field
        // of the entry.
        if let YamlError::SerdeMissingField { field: missing, .. } = error
            && let Some(entry) = field.and_then(|field| field.split('.').next())
        {
            return format!(
                "{}: the field is required",
                self.locate(&format!("{entry}.{missing}"))
            );
        }
        let field = field.map(|field| format!("{field}: "));
        format!("{path}:{}: {}{message}", location.line(), field.unwrap_or_default())
    }
}

/// Reads files and directories. Fails with the first error of each file.
pub fn read_all(paths: &[PathBuf]) -> Result<Vec<File>, Failure> {
    let mut files = Vec::new();
    let mut errors = Vec::new();
    let mut is_blank = true;
    for path in paths {
        for path in
            expand(path).map_err(|error| Failure::Usage(format!("{}: {error}", path.display())))?
        {
            let text = if path == Path::new("-") {
                read_text(progress::stdin())
            } else {
                fs::File::open(&path).and_then(read_text)
            };
            is_blank &= text.as_ref().is_ok_and(|text| text.trim().is_empty());
            match text
                .map_err(|error| format!("{}: {error}", path.display()))
                .and_then(|text| File::parse(&path, &text))
            {
                Ok(file) => files.push(file),
                Err(error) => errors.push(error),
            }
        }
    }
    // Most likely, the command that should have written the input has failed.
    if is_blank {
        return Err(Failure::Usage("the input is empty".into()));
    }
    if errors.is_empty() {
        Ok(files)
    } else {
        Err(Failure::Usage(format!("nothing was changed\n{}", errors.join("\n"))))
    }
}

/// Replaces a directory with its YAML and JSON files. Hidden files and subdirectories are left out.
fn expand(path: &Path) -> io::Result<Vec<PathBuf>> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let mut paths = Vec::new();
    for entry in fs::read_dir(path)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().to_lowercase();
        if !name.starts_with('.')
            && [".yaml", ".yml", ".json"].iter().any(|extension| name.ends_with(extension))
        {
            paths.push(entry.path());
        }
    }
    paths.sort();
    if paths.is_empty() {
        Err(io::Error::other("the directory has no .yaml, .yml or .json file"))
    } else {
        Ok(paths)
    }
}

/// Reads UTF-8, or the UTF-16 that a redirection in Windows PowerShell writes.
pub fn read_text(source: impl Read) -> io::Result<String> {
    let limit = MAX_FILE_MIB << 20;
    let mut bytes = Vec::new();
    if source.take(limit + 1).read_to_end(&mut bytes)? as u64 > limit {
        return Err(io::Error::other(format!("the file exceeds {MAX_FILE_MIB} MiB")));
    }
    let text = io::read_to_string(decode(bytes.as_slice()));
    // The parser would take a NUL for the end of the file.
    match text {
        Ok(text) if !text.contains('\0') => Ok(text),
        _ => Err(io::Error::other("the file isn't UTF-8 text: save it as UTF-8")),
    }
}
