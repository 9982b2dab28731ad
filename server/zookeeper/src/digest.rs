//! The digests of its tree that a server logs after every 128th transaction, from 3.6 on.

use menagerie_model::Zxid;
use serde::Deserialize;

/// A server's most recent digests, oldest first.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct DigestLog {
    digests: Vec<Entry>,
}

#[derive(Clone, Copy, Debug, Deserialize)]
struct Entry {
    zxid: u64,
    digest: i64,
    digest_version: i32,
}

impl DigestLog {
    /// Returns whether the server computes no digests. It then logs zeros, which are equal whatever
    /// the data.
    pub fn is_off(&self) -> bool {
        self.digests.last().is_some_and(|entry| entry.digest == 0)
    }

    fn at(&self, zxid: u64) -> Option<Entry> {
        self.digests.iter().rfind(|entry| entry.zxid == zxid && entry.digest != 0).copied()
    }
}

/// Returns each log's digest at the newest zxid after `since` for which all have a comparable one.
///
/// An older digest says nothing: a member may have diverged since.
pub fn newest_common(logs: &[DigestLog], since: Zxid) -> Option<Vec<i64>> {
    let mut recent = logs.first()?.digests.iter().rev().take_while(|entry| entry.zxid > since.0);
    recent.find_map(|first| {
        let digest = |log: &DigestLog| {
            log.at(first.zxid)
                .filter(|entry| entry.digest_version == first.digest_version)
                .map(|entry| entry.digest)
        };
        logs.iter().map(digest).collect()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(entries: &[(u64, i64)]) -> DigestLog {
        DigestLog {
            digests: entries
                .iter()
                .map(|&(zxid, digest)| Entry { zxid, digest, digest_version: 2 })
                .collect(),
        }
    }

    #[test]
    fn newest_digest_that_all_have_is_compared() {
        let logs = [log(&[(128, 1), (256, 2), (384, 3)]), log(&[(128, 1), (256, 7)])];
        assert_eq!(newest_common(&logs, Zxid(100)), Some(vec![2, 7]));
        assert_eq!(newest_common(&logs, Zxid(256)), None, "it isn't recent");
    }

    #[test]
    fn missing_disabled_and_incomparable_digests_prove_nothing() {
        let mut other_version = log(&[(128, 1)]);
        other_version.digests[0].digest_version = 3;
        for logs in [
            [log(&[(128, 1)]), log(&[])],
            [log(&[(128, 0)]), log(&[(128, 0)])],
            [log(&[(128, 1)]), other_version],
        ] {
            assert_eq!(newest_common(&logs, Zxid(0)), None, "{logs:?}");
        }
    }
}
