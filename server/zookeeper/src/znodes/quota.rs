//! ZooKeeper's quota format. A znode's path is mirrored under `/zookeeper/quota`, with one record
//! for its limits and one for its usage.

use menagerie_model::{
    IntoEnumIterator,
    znodes::{
        ZnodePath,
        change::{Quota, QuotaLimit, QuotaLimits},
    },
};

use super::{ReadError, StatResult, Step, Walk};
use crate::session::Session;

const QUOTA_ROOT: &str = "/zookeeper/quota";
const LIMITS_NODE: &str = "zookeeper_limits";
const STATS_NODE: &str = "zookeeper_stats";
/// The znodes of the quota tree that are read to list all quotas. Each quota has at least three.
const MAX_LISTED_ZNODES: usize = 6_000;

/// Returns the path under which a znode's quota is stored.
pub fn storage_path(path: &ZnodePath) -> ZnodePath {
    path.ancestry().iter().skip(1).fold(quota_root(), |parent, path| parent.child(path.name()))
}

/// Returns the paths of the limits record and the usage record.
pub fn record_paths(path: &ZnodePath) -> [ZnodePath; 2] {
    let quota_path = storage_path(path);
    [quota_path.child(LIMITS_NODE), quota_path.child(STATS_NODE)]
}

/// Returns the znode that a path in the quota tree applies to.
pub fn target_path(quota_path: &ZnodePath) -> Option<ZnodePath> {
    let path = quota_path.as_str().strip_prefix(QUOTA_ROOT)?;
    let path = if is_record(quota_path) { path.rsplit_once('/')?.0 } else { path };
    ZnodePath::parse(ZnodePath::or_root(path)).ok()
}

/// Returns whether the path is a limits or usage record, as opposed to one of their ancestors.
pub fn is_record(quota_path: &ZnodePath) -> bool {
    quota_path.as_str().starts_with(QUOTA_ROOT)
        && [LIMITS_NODE, STATS_NODE].contains(&quota_path.name())
}

pub fn is_limits_record(quota_path: &ZnodePath) -> bool {
    is_record(quota_path) && quota_path.name() == LIMITS_NODE
}

/// Encodes limits in ZooKeeper's format. Servers before 3.7 read only up to the second `=` after
/// `bytes`.
pub fn encode(limits: &QuotaLimits) -> Vec<u8> {
    let format_limit = |limit: QuotaLimit| {
        format!("{}={}", key(limit), limits.get(&limit).map_or(-1, |value| i128::from(*value)))
    };
    let hard: Vec<String> = [QuotaLimit::HardBytes, QuotaLimit::HardZnodes]
        .into_iter()
        .filter(|limit| limits.contains_key(limit))
        .map(|limit| format!(";{}", format_limit(limit)))
        .collect();
    format!(
        "{},{}{}{}",
        format_limit(QuotaLimit::Znodes),
        format_limit(QuotaLimit::Bytes),
        if hard.is_empty() { "" } else { "=" },
        hard.concat()
    )
    .into_bytes()
}

/// Parses a limits or usage record. Skips unknown keys and values of -1.
pub fn parse(record: &[u8]) -> QuotaLimits {
    let text = String::from_utf8_lossy(record);
    let parse_entry = |part: &str| {
        let (name, value) = part.split_once('=')?;
        let limit = QuotaLimit::iter().find(|limit| key(*limit) == name)?;
        Some((limit, value.trim_end_matches('=').parse().ok()?))
    };
    text.trim().split([',', ';']).filter_map(parse_entry).collect()
}

const fn key(limit: QuotaLimit) -> &'static str {
    match limit {
        QuotaLimit::Znodes => "count",
        QuotaLimit::Bytes => "bytes",
        QuotaLimit::HardBytes => "byteHardLimit",
        QuotaLimit::HardZnodes => "countHardLimit",
    }
}

fn quota_root() -> ZnodePath {
    QUOTA_ROOT
        .trim_matches('/')
        .split('/')
        .fold(ZnodePath::root(), |parent, name| parent.child(name))
}

impl Session {
    /// Lists the quotas, or the first of very many.
    pub async fn quotas(&self) -> Result<Vec<Quota>, ReadError> {
        let mut walk = Walk::new(&quota_root());
        let mut quotas: Vec<Quota> = Vec::new();
        for _ in 0..MAX_LISTED_ZNODES {
            let record = match walk.next(self).await? {
                Some(Step::Found(znode)) if is_record(&znode.path) => znode,
                Some(_) => continue,
                None => break,
            };
            let Some(path) = target_path(&record.path) else { continue };
            let values = parse(record.bytes());
            if is_limits_record(&record.path) {
                quotas.push(Quota {
                    path,
                    limits: values,
                    version: record.stat.version,
                    znodes: None,
                    bytes: None,
                });
            } else if let Some(quota) = quotas.last_mut().filter(|quota| quota.path == path) {
                quota.znodes = values.get(&QuotaLimit::Znodes).copied();
                quota.bytes = values.get(&QuotaLimit::Bytes).copied();
            }
        }
        Ok(quotas)
    }

    /// Returns the quota of the last of these znodes that has one. Checks them all in one batch.
    ///
    /// Within a chroot, only its own quota is found, as that of the root.
    pub async fn quota(&self, paths: &[ZnodePath]) -> Result<Option<Quota>, ReadError> {
        let Some(chroot) = &self.chroot else { return self.find_quota(paths).await };
        if !paths.contains(&ZnodePath::root()) {
            return Ok(None);
        }
        let quota = self.without_chroot().find_quota(std::slice::from_ref(chroot)).await?;
        Ok(quota.map(|quota| Quota { path: ZnodePath::root(), ..quota }))
    }

    async fn find_quota(&self, paths: &[ZnodePath]) -> Result<Option<Quota>, ReadError> {
        let limits: Vec<ZnodePath> =
            paths.iter().map(|path| record_paths(path)[0].clone()).collect();
        let stats = self.stats(&limits).await?;
        let Some(path) = paths
            .iter()
            .zip(stats)
            .rev()
            .find(|(_, result)| matches!(result, StatResult::Stat(_)))
            .map(|(path, _)| path)
        else {
            return Ok(None);
        };
        let [limits, used] = record_paths(path);
        let (limits, used) = futures::join!(self.data_and_stat(&limits), self.data(&used));
        let (limits, stat) = match limits {
            // The record has just been deleted, or its ACL denies access.
            Err(ReadError::NoNode | ReadError::NoAuth) => return Ok(None),
            limits => limits?,
        };
        let used = used.map(|used| parse(&used)).unwrap_or_default();
        let [znodes, bytes] =
            [QuotaLimit::Znodes, QuotaLimit::Bytes].map(|limit| used.get(&limit).copied());
        Ok(Some(Quota {
            path: path.clone(),
            limits: parse(&limits.unwrap_or_default()),
            version: stat.version,
            znodes,
            bytes,
        }))
    }
}

#[cfg(test)]
mod tests {
    use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};

    use super::*;

    fn path(text: &str) -> ZnodePath {
        ZnodePath::parse(text).unwrap()
    }

    #[test]
    fn quota_path_mirrors_znode_path() {
        let [limits, used] = record_paths(&path("/app/orders"));
        assert_eq!(limits.as_str(), "/zookeeper/quota/app/orders/zookeeper_limits");
        assert_eq!(
            [&limits, &used, &storage_path(&path("/app/orders"))].map(target_path),
            [(); 3].map(|()| Some(path("/app/orders")))
        );
        assert_eq!(target_path(&path("/app/zookeeper_limits")), None);
    }

    #[test]
    fn old_and_new_record_formats_parse() {
        let limits = |text: &str| {
            parse(text.as_bytes())
                .into_iter()
                .map(|(limit, value)| (limit.into_str(), value))
                .collect::<Vec<_>>()
        };
        assert_eq!(limits("count=5,bytes=-1"), [("znodes", 5)]);
        assert_eq!(
            limits("count=-1,bytes=9=;byteHardLimit=10;countHardLimit=7\n"),
            [("bytes", 9), ("hardBytes", 10), ("hardZnodes", 7)]
        );
        assert_eq!(limits("nonsense"), []);
    }

    #[test]
    fn limits_round_trip_and_parse_on_old_servers() {
        let mut rng = StdRng::seed_from_u64(19);
        for _ in 0..1_000 {
            let amounts = [(); 4]
                .map(|()| rng.random_bool(0.5).then(|| rng.random_range(0..=i64::MAX as u64)));
            let limits: QuotaLimits = QuotaLimit::iter()
                .zip(amounts)
                .filter_map(|(limit, value)| Some((limit, value?)))
                .collect();
            let record = encode(&limits);
            assert_eq!(parse(&record), limits);
            // Parse the record like a server before 3.7.
            let text = String::from_utf8(record).unwrap();
            let parts: Vec<i64> = text
                .split(',')
                .map(|part| part.split('=').nth(1).unwrap().parse().unwrap())
                .collect();
            assert_eq!(
                parts,
                amounts[..2]
                    .iter()
                    .map(|value| value.map_or(-1, |value| value as i64))
                    .collect::<Vec<_>>()
            );
        }
    }

    #[test]
    fn corrupt_records_do_not_panic() {
        let mut rng = StdRng::seed_from_u64(19);
        for _ in 0..1_000 {
            let mut record = b"count=5,bytes=9=;byteHardLimit=1".to_vec();
            for _ in 0..3 {
                let index = rng.random_range(0..record.len());
                record[index] = rng.random();
            }
            assert!(parse(&record).len() <= 3);
        }
    }
}
