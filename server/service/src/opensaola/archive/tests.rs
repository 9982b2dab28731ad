use std::io::Write;

use flate2::{Compression, write::GzEncoder};

use super::*;

fn tar(files: &[(&str, &str)]) -> Vec<u8> {
    let mut tar = tar::Builder::new(Vec::new());
    for (path, text) in files {
        let mut header = tar::Header::new_gnu();
        header.set_mode(0o644);
        header.set_size(text.len() as u64);
        // Set the raw bytes, because the `tar` crate refuses to write escaping paths.
        header.as_old_mut().name[..path.len()].copy_from_slice(path.as_bytes());
        header.set_cksum();
        tar.append(&header, text.as_bytes()).unwrap();
    }
    tar.into_inner().unwrap()
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

fn unpack_error(archive: &[u8]) -> PackageErrorKind {
    unpack(archive).unwrap_err().kind
}

#[test]
fn unpack_accepts_each_compression_and_layout() {
    let plain = tar(&[
        ("zk/metadata.yaml", "a: b"),
        ("zk/baselines/x.yaml", "c: d"),
        ("zk/.git/config", "x"),
    ]);
    let expected = Files::from([
        ("metadata.yaml".into(), b"a: b".to_vec()),
        ("baselines/x.yaml".into(), b"c: d".to_vec()),
    ]);
    for archive in
        [plain.clone(), gzip(&plain), compress_to_vec(plain.as_slice(), CompressionLevel::Fastest)]
    {
        assert_eq!(unpack(&archive).unwrap(), expected);
    }
    let flat = tar(&[("./metadata.yaml", "a: b"), ("./baselines/x.yaml", "c: d")]);
    assert_eq!(unpack(&flat).unwrap(), expected);
    assert_eq!(unpack(&pack("ZooKeeper-1", &expected).unwrap()).unwrap(), expected, "round trip");
}

#[test]
fn unpack_rejects_escaping_paths() {
    for path in
        ["../etc/passwd", "zk/../../x", "/etc/passwd", "zk//x", "zk/./x", "zk\\..\\x", "c:/x"]
    {
        assert_eq!(
            unpack_error(&tar(&[("zk/metadata.yaml", "a: b"), (path, "x")])),
            PackageErrorKind::Path,
            "{path}"
        );
    }
    assert_eq!(
        unpack_error(&tar(&[("zk/metadata.yaml", "a: b"), ("other/x.yaml", "x")])),
        PackageErrorKind::Path,
        "outside the root folder"
    );
}

#[test]
fn unpack_rejects_links_and_invalid_archives() {
    let mut link = tar::Builder::new(Vec::new());
    let mut header = tar::Header::new_gnu();
    header.set_entry_type(tar::EntryType::Symlink);
    header.set_size(0);
    link.append_link(&mut header, "zk/x", "/etc/passwd").unwrap();
    assert_eq!(unpack_error(&link.into_inner().unwrap()), PackageErrorKind::NotAFile);
    assert_eq!(unpack_error(&tar(&[("zk/readme", "x")])), PackageErrorKind::Missing);
    assert_eq!(unpack_error(b""), PackageErrorKind::Missing);
    for broken in [
        &b"not an archive, and longer than one block of a tar has to be "[..],
        &[0x1f, 0x8b, 0, 0],
        &[0x28, 0xb5, 0x2f, 0xfd],
    ] {
        let long = [broken, &[7; 600]].concat();
        assert!(
            matches!(
                unpack_error(&long),
                PackageErrorKind::Unreadable { .. } | PackageErrorKind::TooLarge { .. }
            ),
            "{broken:?}"
        );
    }
}

#[test]
fn unpack_enforces_size_and_file_limits() {
    let zeros = vec![0; MAX_UNPACKED_BYTES + 4096];
    let too_large = PackageErrorKind::TooLarge { max: MAX_UNPACKED_BYTES as u64 };
    assert_eq!(unpack_error(&gzip(&zeros)), too_large);
    assert_eq!(
        unpack_error(&compress_to_vec(zeros.as_slice(), CompressionLevel::Fastest)),
        too_large
    );
    assert_eq!(unpack_error(&zeros), too_large);
    let names: Vec<String> = (0..=MAX_FILES).map(|number| format!("zk/{number}")).collect();
    let many: Vec<(&str, &str)> = names.iter().map(|name| (name.as_str(), "x")).collect();
    assert_eq!(unpack_error(&tar(&many)), PackageErrorKind::TooManyFiles { max: MAX_FILES });
}

#[test]
fn unpack_rejects_oversized_zstd_window() {
    // A window descriptor of 2^(10+31) bytes; and a single segment of a terabyte.
    let greedy = [&ZSTD_MAGIC[..], &[0x00, 31 << 3], &[0; 64]].concat();
    let single = [&ZSTD_MAGIC[..], &[0xe0, 0, 0, 0, 0, 0, 1, 0, 0], &[0; 64]].concat();
    for archive in [greedy, single] {
        assert_eq!(unpack_error(&archive), PackageErrorKind::TooLarge { max: MAX_WINDOW_BYTES });
    }
}
