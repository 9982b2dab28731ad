//! Idempotent znode writes.

use zookeeper_client::{Acls, Client, CreateMode, CreateOptions, Error, MultiWriteError};

const PERSISTENT: CreateOptions<'_> = CreateMode::Persistent.with_acls(Acls::anyone_all());
const EPHEMERAL: CreateOptions<'_> = CreateMode::Ephemeral.with_acls(Acls::anyone_all());
/// Znodes per transaction, which keeps a request far below ZooKeeper's 1 MB limit.
const BATCH_SIZE: usize = 500;

/// Creates a znode and its ancestors. Existing data is left unchanged.
pub async fn ensure(client: &Client, path: &str, data: &str) -> Result<(), Error> {
    if let Some((parent, _)) = path.rsplit_once('/').filter(|(parent, _)| !parent.is_empty()) {
        client.mkdir(parent, &PERSISTENT).await?;
    }
    match client.create(path, data.as_bytes(), &PERSISTENT).await {
        Ok(_) | Err(Error::NodeExists) => Ok(()),
        Err(error) => Err(error),
    }
}

/// Calls `ensure` for each pair of path and data.
pub async fn ensure_all(client: &Client, znodes: &[(&str, &str)]) -> Result<(), Error> {
    for (path, data) in znodes {
        ensure(client, path, data).await?;
    }
    Ok(())
}

/// Creates children of `parent` in batches until there are `count`.
pub async fn ensure_children(
    client: &Client,
    parent: &str,
    count: usize,
    child: impl Fn(usize) -> (String, String),
) -> Result<(), Error> {
    client.mkdir(parent, &PERSISTENT).await?;
    let (_, stat) = client.get_children(parent).await?;
    // Batches are atomic, so the missing children start at a batch boundary.
    let existing = usize::try_from(stat.num_children).unwrap_or_default();
    for start in (existing..count).step_by(BATCH_SIZE) {
        let mut batch = client.new_multi_writer();
        for index in start..count.min(start + BATCH_SIZE) {
            let (name, data) = child(index);
            batch.add_create(&format!("{parent}/{name}"), data.as_bytes(), &PERSISTENT)?;
        }
        match batch.commit().await {
            Ok(_) => {}
            Err(
                MultiWriteError::RequestFailed { source }
                | MultiWriteError::OperationFailed { source, .. },
            ) => return Err(source),
        }
    }
    Ok(())
}

/// Creates an ephemeral znode, replacing one left behind by an earlier session of the same client.
pub async fn create_ephemeral(client: &Client, path: &str, data: &str) -> Result<(), Error> {
    match client.create(path, data.as_bytes(), &EPHEMERAL).await {
        Err(Error::NodeExists) => match client.delete(path, None).await {
            Ok(()) | Err(Error::NoNode) => {
                client.create(path, data.as_bytes(), &EPHEMERAL).await.map(drop)
            }
            Err(error) => Err(error),
        },
        result => result.map(drop),
    }
}

/// Tries to create an ephemeral znode, as in an election. Returns whether this call created it.
pub async fn try_acquire(client: &Client, path: &str, data: &str) -> Result<bool, Error> {
    match client.create(path, data.as_bytes(), &EPHEMERAL).await {
        Ok(_) => Ok(true),
        Err(Error::NodeExists) => Ok(false),
        Err(error) => Err(error),
    }
}

/// Overwrites a znode's data.
pub async fn write(client: &Client, path: &str, data: &str) -> Result<(), Error> {
    client.set_data(path, data.as_bytes(), None).await.map(drop)
}
