//! Prepares a package for upload. The server renames the archive's root folder after the component and version.

use std::{
    fs,
    path::{Path, PathBuf},
};

use ruzstd::encoding::{CompressionLevel, compress_to_vec};

use crate::Failure;

/// Reads an archive unchanged, or packs a folder into one.
pub fn read_or_pack(file: &Path) -> Result<Vec<u8>, Failure> {
    let read_error = |error| Failure::Usage(format!("could not read {}: {error}", file.display()));
    if fs::metadata(file).map_err(read_error)?.is_dir() {
        pack_folder(file).map_err(read_error)
    } else {
        fs::read(file).map_err(read_error)
    }
}

fn pack_folder(root: &Path) -> std::io::Result<Vec<u8>> {
    let mut tar = tar::Builder::new(Vec::new());
    for path in list_files(root)? {
        let bytes = fs::read(&path)?;
        let mut header = tar::Header::new_gnu();
        header.set_mode(0o644);
        header.set_size(bytes.len() as u64);
        tar.append_data(&mut header, Path::new("package").join(path.strip_prefix(root).unwrap_or(&path)), bytes.as_slice())?;
    }
    Ok(compress_to_vec(tar.into_inner()?.as_slice(), CompressionLevel::Fastest))
}

/// Lists files recursively, sorted. Skips symlinks and, like OpenSaola's CLI, hidden entries.
fn list_files(folder: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_name().to_string_lossy().starts_with('.') {
            continue;
        }
        let kind = entry.file_type()?;
        if kind.is_dir() {
            files.extend(list_files(&entry.path())?);
        } else if kind.is_file() {
            files.push(entry.path());
        }
    }
    files.sort();
    Ok(files)
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use super::*;

    #[test]
    fn packed_folder_omits_hidden_files() {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir_all(folder.path().join("baselines/.git")).unwrap();
        for file in ["metadata.yaml", "baselines/a.yaml", "baselines/.git/config", ".hidden"] {
            fs::write(folder.path().join(file), file).unwrap();
        }
        let packed = read_or_pack(folder.path()).unwrap();
        let mut tar = Vec::new();
        ruzstd::decoding::StreamingDecoder::new(packed.as_slice()).unwrap().read_to_end(&mut tar).unwrap();
        let mut archive = tar::Archive::new(tar.as_slice());
        let names: Vec<String> = archive.entries().unwrap().map(|entry| entry.unwrap().path().unwrap().display().to_string()).collect();
        assert_eq!(names, ["package/baselines/a.yaml", "package/metadata.yaml"]);
        assert!(matches!(read_or_pack(Path::new("/nowhere")), Err(Failure::Usage(_))));
    }
}
