//! Unpacks an uploaded tar archive, plain or compressed with gzip or zstd.
//!
//! The upload is untrusted. Its decompressed size, file count and zstd window are limited, and no
//! path may escape the package.

use std::{collections::BTreeMap, io::Read};

use flate2::read::MultiGzDecoder;
use menagerie_model::opensaola::{PackageError, PackageErrorKind};
use ruzstd::{
    decoding::StreamingDecoder,
    encoding::{CompressionLevel, compress_to_vec},
};

/// OpenSaola's own package is 350 kB before compression.
pub const MAX_UPLOAD_BYTES: usize = 4 * 1024 * 1024;
const MAX_UNPACKED_BYTES: usize = 8 * 1024 * 1024;
const MAX_FILES: usize = 512;
/// The memory that a zstd frame may demand. By default the `zstd` tool needs at most 8 MiB.
const MAX_WINDOW_BYTES: u64 = 32 * 1024 * 1024;

const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];
const ZSTD_MAGIC: [u8; 4] = [0x28, 0xb5, 0x2f, 0xfd];
const METADATA: &str = "metadata.yaml";

/// The files of a package by their path within it.
pub type Files = BTreeMap<String, Vec<u8>>;

/// Returns an archive's files, or its first error.
pub fn unpack(archive: &[u8]) -> Result<Files, PackageError> {
    let tar = decompress(archive).map_err(archive_error)?;
    strip_root(read_files(&tar)?)
}

/// Builds the archive that OpenSaola expects: a zstd-compressed tar with one folder, named after
/// the component and version.
pub fn pack(root: &str, files: &Files) -> std::io::Result<Vec<u8>> {
    let mut tar = tar::Builder::new(Vec::new());
    for (path, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_mode(0o644);
        header.set_size(bytes.len() as u64);
        tar.append_data(&mut header, format!("{root}/{path}"), bytes.as_slice())?;
    }
    Ok(compress_to_vec(tar.into_inner()?.as_slice(), CompressionLevel::Fastest))
}

fn decompress(archive: &[u8]) -> Result<Vec<u8>, PackageErrorKind> {
    if archive.starts_with(&GZIP_MAGIC) {
        read_limited(MultiGzDecoder::new(archive))
    } else if archive.starts_with(&ZSTD_MAGIC) {
        if window_size(&archive[ZSTD_MAGIC.len()..]).is_none_or(|window| window > MAX_WINDOW_BYTES)
        {
            return Err(PackageErrorKind::TooLarge { max: MAX_WINDOW_BYTES });
        }
        read_limited(StreamingDecoder::new(archive).map_err(unreadable)?)
    } else {
        read_limited(archive)
    }
}

/// Reads to the end, but fails one byte past `MAX_UNPACKED_BYTES`.
fn read_limited(archive: impl Read) -> Result<Vec<u8>, PackageErrorKind> {
    let mut tar = Vec::new();
    archive.take(MAX_UNPACKED_BYTES as u64 + 1).read_to_end(&mut tar).map_err(unreadable)?;
    if tar.len() > MAX_UNPACKED_BYTES {
        Err(PackageErrorKind::TooLarge { max: MAX_UNPACKED_BYTES as u64 })
    } else {
        Ok(tar)
    }
}

/// Reads a frame's window size from its header (RFC 8878, 3.1.1.1). The decoder would buffer that
/// much before producing output.
fn window_size(header: &[u8]) -> Option<u64> {
    let descriptor = *header.first()?;
    let is_single = descriptor & 0x20 != 0;
    if !is_single {
        let exponent = header.get(1)? >> 3;
        let mantissa = u64::from(header.get(1)? & 7);
        let base = 1u64 << (10 + exponent);
        return Some(base + base / 8 * mantissa);
    }
    // In a single segment the window is the whole content, whose size follows the dictionary ID.
    let dictionary = [0, 1, 2, 4][usize::from(descriptor & 3)];
    let length = [1, 2, 4, 8][usize::from(descriptor >> 6)];
    let bytes = header.get(1 + dictionary..1 + dictionary + length)?;
    let content = bytes.iter().rev().fold(0u64, |value, byte| value << 8 | u64::from(*byte));
    Some(if length == 2 { content + 256 } else { content })
}

fn read_files(tar: &[u8]) -> Result<Files, PackageError> {
    let mut files = Files::new();
    for entry in
        tar::Archive::new(tar).entries().map_err(|error| archive_error(unreadable(error)))?
    {
        let mut entry = entry.map_err(|error| archive_error(unreadable(error)))?;
        let kind = entry.header().entry_type();
        if kind.is_dir() || kind.is_pax_global_extensions() {
            continue;
        }
        let path = String::from_utf8_lossy(&entry.path_bytes()).into_owned();
        let file_error = |kind| PackageError { file: path.clone(), kind };
        if !kind.is_file() {
            return Err(file_error(PackageErrorKind::NotAFile));
        }
        let Some(relative) = sanitize_path(&path) else {
            return Err(file_error(PackageErrorKind::Path));
        };
        if relative.split('/').any(|part| part.starts_with('.')) {
            continue; // OpenSaola ignores hidden files.
        }
        if files.len() == MAX_FILES {
            return Err(archive_error(PackageErrorKind::TooManyFiles { max: MAX_FILES }));
        }
        let mut bytes = Vec::new();
        // A sparse file can be longer than the archive.
        entry
            .by_ref()
            .take(MAX_UNPACKED_BYTES as u64 + 1)
            .read_to_end(&mut bytes)
            .map_err(|error| file_error(unreadable(error)))?;
        if files.values().map(Vec::len).sum::<usize>() + bytes.len() > MAX_UNPACKED_BYTES {
            return Err(archive_error(PackageErrorKind::TooLarge {
                max: MAX_UNPACKED_BYTES as u64,
            }));
        }
        files.insert(relative, bytes);
    }
    Ok(files)
}

/// Strips a leading `./`. Returns `None` if the path could escape the package.
fn sanitize_path(path: &str) -> Option<String> {
    let path = path.strip_prefix("./").unwrap_or(path);
    path.split('/').all(is_plain_segment).then(|| path.to_owned())
}

fn is_plain_segment(part: &str) -> bool {
    !matches!(part, "" | "." | "..") && !part.contains(['\\', '\0', ':', '\u{fffd}'])
}

/// Strips the single top-level folder, if the archive has one.
fn strip_root(files: Files) -> Result<Files, PackageError> {
    if files.contains_key(METADATA) {
        return Ok(files);
    }
    let root = files
        .keys()
        .find_map(|path| path.strip_suffix(METADATA)?.strip_suffix('/'))
        .filter(|root| !root.contains('/'));
    let Some(root) = root else {
        return Err(PackageError { file: METADATA.into(), kind: PackageErrorKind::Missing });
    };
    let folder = format!("{root}/");
    let mut stripped = Files::new();
    for (path, bytes) in files {
        let Some(relative) = path.strip_prefix(&folder) else {
            return Err(PackageError { kind: PackageErrorKind::Path, file: path });
        };
        stripped.insert(relative.to_owned(), bytes);
    }
    Ok(stripped)
}

fn unreadable(error: impl std::fmt::Display) -> PackageErrorKind {
    PackageErrorKind::Unreadable { reason: error.to_string().chars().take(200).collect() }
}

/// Builds an error that concerns the whole archive, not one of its files.
pub(super) fn archive_error(kind: PackageErrorKind) -> PackageError {
    PackageError { file: String::new(), kind }
}

#[cfg(test)]
mod tests;
