//! Sets a quota by writing ZooKeeper's quota znodes, as its command-line client does.

use menagerie_model::znodes::{
    Acl, ZnodePath,
    change::{QuotaLimits, ZnodeBlocker},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, StatResult, Write, quota},
    znodes::{Step, Walk},
};

use super::{ZnodeAccessError, check_version};

/// Returns the writes that set these limits, or that remove the quota if `limits` is empty.
pub(crate) async fn writes(
    session: &Session,
    path: &ZnodePath,
    limits: &QuotaLimits,
    version: Option<i32>,
) -> Result<Vec<Write>, ZnodeAccessError> {
    let [limits_path, usage_path] = quota::record_paths(path);
    let stats = session.stats(&[limits_path.clone(), usage_path.clone()]).await?;
    let versions = stats
        .into_iter()
        .map(|result| result.ok().map_or(-1, |stat| stat.version))
        .collect::<Vec<_>>();
    let [limits_version, usage_version] = versions[..] else {
        return Err(ReadError::NoResponse(None).into());
    };
    check_version(path, version.unwrap_or(limits_version), limits_version)?;
    if limits.is_empty() {
        let records = [(usage_path, usage_version), (limits_path, limits_version)];
        let deletes: Vec<Write> = records
            .into_iter()
            .filter(|(_, version)| *version >= 0)
            .map(|(path, version)| Write::Delete { path, version, czxid: None })
            .collect();
        return if deletes.is_empty() {
            Err(ZnodeAccessError::blocked(path, ZnodeBlocker::NoQuota))
        } else {
            Ok(deletes)
        };
    }
    let data = quota::encode(limits);
    if limits_version >= 0 {
        return Ok(vec![Write::Set {
            path: limits_path,
            data: Some(data),
            version: limits_version,
            czxid: None,
            final_version: None,
        }]);
    }
    if let Some(other) = find_overlapping_quota(session, path).await? {
        return Err(ZnodeAccessError::blocked(&other, ZnodeBlocker::HasQuota));
    }
    let ancestors = quota::storage_path(path).ancestry();
    let result = session.stats(&ancestors).await?;
    let missing =
        ancestors.into_iter().zip(result).filter(|(_, result)| *result == StatResult::NotFound);
    let mut creates: Vec<Write> = missing.map(|(path, _)| create(path, Vec::new())).collect();
    creates.push(create(limits_path, data));
    if usage_version < 0 {
        // Once this znode exists, the servers maintain the counts.
        creates.push(create(usage_path, b"count=0,bytes=0".to_vec()));
    }
    Ok(creates)
}

/// Finds a quota on an ancestor or descendant. ZooKeeper applies only one quota along a path.
async fn find_overlapping_quota(
    session: &Session,
    path: &ZnodePath,
) -> Result<Option<ZnodePath>, ZnodeAccessError> {
    if let Some(quota) = session.quota(&path.ancestry()).await? {
        return Ok(Some(quota.path));
    }
    let mut walk = Walk::new(&quota::storage_path(path));
    while let Some(step) = walk.next(session).await? {
        match step {
            Step::Denied(path) => return Err(ZnodeAccessError::Denied(path)),
            Step::Found(znode) if quota::is_limits_record(&znode.path) => {
                return Ok(quota::target_path(&znode.path));
            }
            Step::Found(_) => {}
        }
    }
    Ok(None)
}

fn create(path: ZnodePath, data: Vec<u8>) -> Write {
    let anyone = Acl {
        scheme: "world".into(),
        id: "anyone".into(),
        read: true,
        write: true,
        create: true,
        delete: true,
        admin: true,
    };
    Write::create(path, Some(data), vec![anyone])
}
