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
    let mut packed = GzEncoder::new(Vec::new(), Compression::default());
    packed.write_all(bytes).unwrap();
    packed.finish().unwrap()
}

fn wrong(archive: &[u8]) -> PackageWrong {
    open(archive).unwrap_err().wrong
}

#[test]
fn unpack_accepts_each_compression_and_layout() {
    let plain = tar(&[("zk/metadata.yaml", "a: b"), ("zk/baselines/x.yaml", "c: d"), ("zk/.git/config", "x")]);
    let expected = Files::from([("metadata.yaml".into(), b"a: b".to_vec()), ("baselines/x.yaml".into(), b"c: d".to_vec())]);
    for archive in [plain.clone(), gzip(&plain), compress_to_vec(plain.as_slice(), CompressionLevel::Fastest)] {
        assert_eq!(open(&archive).unwrap(), expected);
    }
    let flat = tar(&[("./metadata.yaml", "a: b"), ("./baselines/x.yaml", "c: d")]);
    assert_eq!(open(&flat).unwrap(), expected);
    assert_eq!(open(&packed("ZooKeeper-1", &expected).unwrap()).unwrap(), expected, "round trip");
}

#[test]
fn unpack_rejects_escaping_paths() {
    for path in ["../etc/passwd", "zk/../../x", "/etc/passwd", "zk//x", "zk/./x", "zk\\..\\x", "c:/x"] {
        assert_eq!(wrong(&tar(&[("zk/metadata.yaml", "a: b"), (path, "x")])), PackageWrong::Path, "{path}");
    }
    assert_eq!(wrong(&tar(&[("zk/metadata.yaml", "a: b"), ("other/x.yaml", "x")])), PackageWrong::Path, "outside the root folder");
}

#[test]
fn unpack_rejects_links_and_invalid_archives() {
    let mut link = tar::Builder::new(Vec::new());
    let mut header = tar::Header::new_gnu();
    header.set_entry_type(tar::EntryType::Symlink);
    header.set_size(0);
    link.append_link(&mut header, "zk/x", "/etc/passwd").unwrap();
    assert_eq!(wrong(&link.into_inner().unwrap()), PackageWrong::NotAFile);
    assert_eq!(wrong(&tar(&[("zk/readme", "x")])), PackageWrong::Missing);
    assert_eq!(wrong(b""), PackageWrong::Missing);
    for broken in [&b"not an archive, and longer than one block of a tar has to be "[..], &[0x1f, 0x8b, 0, 0], &[0x28, 0xb5, 0x2f, 0xfd]] {
        let long = [broken, &[7; 600]].concat();
        assert!(matches!(wrong(&long), PackageWrong::Unreadable { .. } | PackageWrong::TooLarge { .. }), "{broken:?}");
    }
}

#[test]
fn unpack_enforces_size_and_file_limits() {
    let zeros = vec![0; UNPACKED + 4096];
    let too_large = PackageWrong::TooLarge { most: UNPACKED as u64 };
    assert_eq!(wrong(&gzip(&zeros)), too_large);
    assert_eq!(wrong(&compress_to_vec(zeros.as_slice(), CompressionLevel::Fastest)), too_large);
    assert_eq!(wrong(&zeros), too_large);
    let names: Vec<String> = (0..=FILES).map(|number| format!("zk/{number}")).collect();
    let many: Vec<(&str, &str)> = names.iter().map(|name| (name.as_str(), "x")).collect();
    assert_eq!(wrong(&tar(&many)), PackageWrong::TooManyFiles { most: FILES });
}

#[test]
fn unpack_rejects_oversized_zstd_window() {
    // A window descriptor of 2^(10+31) bytes; and a single segment of a terabyte.
    let greedy = [&ZSTD[..], &[0x00, 31 << 3], &[0; 64]].concat();
    let single = [&ZSTD[..], &[0xe0, 0, 0, 0, 0, 0, 1, 0, 0], &[0; 64]].concat();
    for archive in [greedy, single] {
        assert_eq!(wrong(&archive), PackageWrong::TooLarge { most: WINDOW });
    }
}
