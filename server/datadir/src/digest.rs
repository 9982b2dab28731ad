//! ZooKeeper's digest of a tree: the sum of a CRC-32 for each znode outside `/zookeeper/`, over its
//! path, data and stat.
//!
//! A server encodes the paths in its JVM's charset, which is ASCII in many containers. So each
//! value is kept for that and for UTF-8.

use crc32fast::Hasher;

use crate::Stat;

/// The part of a znode's digest that covers its path and data. With it, the data needn't be kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct DataDigest([u32; 2]);

impl DataDigest {
    pub fn new(path: &str, data: Option<&[u8]>) -> Self {
        let checksum = |path: &[u8]| {
            let mut crc = Hasher::new();
            crc.update(path);
            crc.update(data.unwrap_or_default());
            crc.finalize()
        };
        let utf8 = checksum(if path == "/" { b"" } else { path.as_bytes() });
        if path.is_ascii() {
            return Self([utf8; 2]);
        }
        let ascii: Vec<u8> =
            path.chars().map(|c| if c.is_ascii() { c as u8 } else { b'?' }).collect();
        Self([utf8, checksum(&ascii)])
    }
}

/// The digest of the znodes that were added, in any order.
#[derive(Clone, Copy, Debug, Default)]
pub struct TreeDigest([u64; 2]);

impl TreeDigest {
    pub fn add(&mut self, path: &str, data: DataDigest, stat: &Stat) {
        if path.starts_with("/zookeeper/") {
            return;
        }
        let mut fields = [0; 60];
        fields[..24].copy_from_slice(
            [stat.czxid, stat.mzxid, stat.pzxid].map(|zxid| zxid.0.to_be_bytes()).as_flattened(),
        );
        fields[24..40]
            .copy_from_slice([stat.ctime_ms, stat.mtime_ms].map(i64::to_be_bytes).as_flattened());
        fields[40..52].copy_from_slice(
            [stat.version, stat.created_children, stat.aversion]
                .map(i32::to_be_bytes)
                .as_flattened(),
        );
        fields[52..].copy_from_slice(&stat.lifetime.to_owner().to_be_bytes());
        for (sum, start) in self.0.iter_mut().zip(data.0) {
            let mut crc = Hasher::new_with_initial(start);
            crc.update(&fields);
            *sum = sum.wrapping_add(crc.finalize().into());
        }
    }

    /// Returns whether a server with these znodes would compute `digest`.
    pub fn matches(&self, digest: u64) -> bool {
        self.0.contains(&digest)
    }
}
