//! ZooKeeper's quota format. A znode's path is mirrored under `/zookeeper/quota`, with one record for its limits and one for its usage.

use menagerie_model::znode::{
    ZnodePath,
    change::{Quota, QuotaLimit, QuotaLimits},
};

use super::{ReadError, Told};
use crate::session::Session;

const BELOW: &str = "/zookeeper/quota";
const LIMITS: &str = "zookeeper_limits";
const USED: &str = "zookeeper_stats";

/// Returns the path under which a znode's quota is stored.
pub fn kept_at(path: &ZnodePath) -> ZnodePath {
    path.ancestry().iter().skip(1).fold(below(), |at, path| at.child(path.name()))
}

/// Returns the paths of the limits record and the usage record.
pub fn records(path: &ZnodePath) -> [ZnodePath; 2] {
    let at = kept_at(path);
    [at.child(LIMITS), at.child(USED)]
}

/// Returns the znode that a path in the quota tree applies to.
pub fn owner(at: &ZnodePath) -> Option<ZnodePath> {
    let path = at.as_str().strip_prefix(BELOW)?;
    let path = if is_record(at) { path.rsplit_once('/')?.0 } else { path };
    ZnodePath::parse(ZnodePath::asked(path)).ok()
}

/// Returns whether the path is a limits or usage record, as opposed to one of their ancestors.
pub fn is_record(at: &ZnodePath) -> bool {
    at.as_str().starts_with(BELOW) && [LIMITS, USED].contains(&at.name())
}

pub fn is_of_limits(at: &ZnodePath) -> bool {
    is_record(at) && at.name() == LIMITS
}

/// Encodes limits in ZooKeeper's format. Servers before 3.7 read only up to the second `=` after `bytes`.
pub fn written(limits: &QuotaLimits) -> Vec<u8> {
    let one = |limit: QuotaLimit| format!("{}={}", key(limit), limits.get(&limit).map_or(-1, |most| i128::from(*most)));
    let [znodes, bytes, hard @ ..] = QuotaLimit::ALL;
    let hard: Vec<String> = hard.into_iter().filter(|limit| limits.contains_key(limit)).map(|limit| format!(";{}", one(limit))).collect();
    format!("{},{}{}{}", one(znodes), one(bytes), if hard.is_empty() { "" } else { "=" }, hard.concat()).into_bytes()
}

/// Parses a limits or usage record. Skips unknown keys and values of -1.
pub fn read(record: &[u8]) -> QuotaLimits {
    let text = String::from_utf8_lossy(record);
    let amount = |part: &str| {
        let (word, most) = part.split_once('=')?;
        let limit = QuotaLimit::ALL.into_iter().find(|limit| key(*limit) == word)?;
        Some((limit, most.trim_end_matches('=').parse().ok()?))
    };
    text.trim().split([',', ';']).filter_map(amount).collect()
}

const fn key(limit: QuotaLimit) -> &'static str {
    match limit {
        QuotaLimit::Znodes => "count",
        QuotaLimit::Bytes => "bytes",
        QuotaLimit::HardBytes => "byteHardLimit",
        QuotaLimit::HardZnodes => "countHardLimit",
    }
}

fn below() -> ZnodePath {
    BELOW.trim_matches('/').split('/').fold(ZnodePath::root(), |at, name| at.child(name))
}

impl Session {
    /// Returns the quota of the last of these znodes that has one. Checks them all in one batch.
    pub async fn quota(&self, path: &[ZnodePath]) -> Result<Option<Quota>, ReadError> {
        let limits: Vec<ZnodePath> = path.iter().map(|path| records(path)[0].clone()).collect();
        let told = self.stats(&limits).await?;
        let Some(path) = path.iter().zip(told).rev().find(|(_, told)| matches!(told, Told::Stat(_))).map(|(path, _)| path) else {
            return Ok(None);
        };
        let [limits, used] = records(path);
        let (limits, used) = futures::join!(self.data_and_stat(&limits), self.data(&used));
        let (limits, stat) = match limits {
            // The record has just been deleted, or its ACL denies access.
            Err(ReadError::NoNode | ReadError::NoAuth) => return Ok(None),
            limits => limits?,
        };
        let used = used.map(|used| read(&used)).unwrap_or_default();
        let [znodes, bytes] = [QuotaLimit::Znodes, QuotaLimit::Bytes].map(|limit| used.get(&limit).copied());
        Ok(Some(Quota { path: path.clone(), limits: read(&limits.unwrap_or_default()), version: stat.version, znodes, bytes }))
    }
}

#[cfg(test)]
mod tests {
    use rand::{Rng as _, SeedableRng as _, rngs::StdRng};

    use super::*;

    fn path(text: &str) -> ZnodePath {
        ZnodePath::parse(text).unwrap()
    }

    #[test]
    fn quota_path_mirrors_znode_path() {
        let [limits, used] = records(&path("/app/orders"));
        assert_eq!(limits.as_str(), "/zookeeper/quota/app/orders/zookeeper_limits");
        assert_eq!([&limits, &used, &kept_at(&path("/app/orders"))].map(owner), [(); 3].map(|()| Some(path("/app/orders"))));
        assert_eq!(owner(&path("/app/zookeeper_limits")), None);
    }

    #[test]
    fn old_and_new_record_formats_parse() {
        let limits = |text: &str| read(text.as_bytes()).into_iter().map(|(limit, most)| (limit.key(), most)).collect::<Vec<_>>();
        assert_eq!(limits("count=5,bytes=-1"), [("znodes", 5)]);
        assert_eq!(limits("count=-1,bytes=9=;byteHardLimit=10;countHardLimit=7\n"), [("bytes", 9), ("hardBytes", 10), ("hardZnodes", 7)]);
        assert_eq!(limits("nonsense"), []);
    }

    #[test]
    fn limits_round_trip_and_parse_on_old_servers() {
        let mut random = StdRng::seed_from_u64(19);
        for _ in 0..1_000 {
            let amounts = [(); 4].map(|()| random.random_bool(0.5).then(|| random.random_range(0..=i64::MAX as u64)));
            let limits: QuotaLimits = QuotaLimit::ALL.into_iter().zip(amounts).filter_map(|(limit, most)| Some((limit, most?))).collect();
            let record = written(&limits);
            assert_eq!(read(&record), limits);
            // Parse the record like a server before 3.7.
            let text = String::from_utf8(record).unwrap();
            let parts: Vec<i64> = text.split(',').map(|part| part.split('=').nth(1).unwrap().parse().unwrap()).collect();
            assert_eq!(parts, amounts[..2].iter().map(|most| most.map_or(-1, |most| most as i64)).collect::<Vec<_>>());
        }
    }

    #[test]
    fn corrupt_records_do_not_panic() {
        let mut random = StdRng::seed_from_u64(19);
        for _ in 0..1_000 {
            let mut record = b"count=5,bytes=9=;byteHardLimit=1".to_vec();
            for _ in 0..3 {
                let at = random.random_range(0..record.len());
                record[at] = random.random();
            }
            assert!(read(&record).len() <= 3);
        }
    }
}
