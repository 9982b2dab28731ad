//! Sets a quota by writing ZooKeeper's quota znodes, as its command-line client does.

use menagerie_model::znode::{
    Acl, ZnodePath,
    change::{QuotaLimits, ZnodeMode, ZnodeObstacle},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Told, Write, quota},
};

use super::{Trouble, as_read, tree::tree};

/// The limit on quota znodes walked in search of a nested quota.
const MOST: usize = 10_000;

/// Returns the writes that set these limits, or that remove the quota if `limits` is empty.
pub(crate) async fn writes(session: &Session, path: &ZnodePath, limits: &QuotaLimits, version: Option<i32>) -> Result<Vec<Write>, Trouble> {
    let [at, used] = quota::records(path);
    let now = session.stats(&[at.clone(), used.clone()]).await?;
    let versions = now.into_iter().map(|told| if let Told::Stat(stat) = told { stat.version } else { -1 }).collect::<Vec<_>>();
    let [seen, counted] = versions[..] else { return Err(ReadError::Lost(None).into()) };
    as_read(path, version.unwrap_or(seen), seen)?;
    if limits.is_empty() {
        let records = [(used, counted), (at, seen)];
        let deletes: Vec<Write> = records
            .into_iter()
            .filter(|(_, version)| *version >= 0)
            .map(|(path, version)| Write::Delete { path, version, czxid: None })
            .collect();
        return if deletes.is_empty() { Err(Trouble::blocked(path, ZnodeObstacle::NoQuota)) } else { Ok(deletes) };
    }
    let data = quota::written(limits);
    if seen >= 0 {
        return Ok(vec![Write::Set { path: at, data: Some(data), version: seen, czxid: None }]);
    }
    if let Some(other) = on_the_way(session, path).await? {
        return Err(Trouble::blocked(&other, ZnodeObstacle::HasQuota));
    }
    let way = quota::kept_at(path).ancestry();
    let told = session.stats(&way).await?;
    let missing = way.into_iter().zip(told).filter(|(_, told)| *told == Told::Gone);
    let mut creates: Vec<Write> = missing.map(|(path, _)| create(path, Vec::new())).collect();
    creates.push(create(at, data));
    if counted < 0 {
        // Once this znode exists, the servers maintain the counts.
        creates.push(create(used, b"count=0,bytes=0".to_vec()));
    }
    Ok(creates)
}

/// Finds a quota on an ancestor or descendant. ZooKeeper applies only one quota along a path.
async fn on_the_way(session: &Session, path: &ZnodePath) -> Result<Option<ZnodePath>, Trouble> {
    if let Some(quota) = session.quota(&path.ancestry()).await? {
        return Ok(Some(quota.path));
    }
    match tree(session, &quota::kept_at(path), MOST).await {
        Err(Trouble::Read(ReadError::NoNode)) => Ok(None),
        below => Ok(below?.iter().find(|found| quota::is_of_limits(&found.path)).and_then(|found| quota::owner(&found.path))),
    }
}

fn create(path: ZnodePath, data: Vec<u8>) -> Write {
    let anyone = Acl { scheme: "world".into(), id: "anyone".into(), read: true, write: true, create: true, delete: true, admin: true };
    Write::Create { path, data: Some(data), acl: vec![anyone], mode: ZnodeMode::Persistent, ttl_s: None, sequence: None }
}
