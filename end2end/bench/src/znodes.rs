//! Test data on a real member: two wide znodes and a tree.

use zookeeper_client::{
    Acls, Client, CreateMode, CreateOptions, Error, MultiWriteError, MultiWriter,
};

use crate::{BenchResult, size::size};

pub const PERSISTENT: CreateOptions<'_> = CreateMode::Persistent.with_acls(Acls::anyone_all());
/// Znodes per transaction, which keeps a request far below ZooKeeper's 1 MB limit.
pub const BATCH_SIZE: usize = 1_000;

/// The root of the tree.
pub const TREE: &str = "/tree";

/// Returns the wide znodes with the number of their children.
pub fn wide_znodes() -> [(String, usize); 2] {
    size().wide_znodes.map(|count| (format!("/wide-{count}"), count))
}

/// Returns the number of znodes in the tree.
pub fn tree_znodes() -> usize {
    let [branches, twigs, leaves] = size().tree;
    1 + branches * (1 + twigs * (1 + leaves))
}

/// Creates any missing znodes.
pub async fn fill(zookeeper: &str) -> BenchResult {
    let client = Client::connect(zookeeper).await?;
    for (parent, count) in &wide_znodes() {
        client.mkdir(parent, &PERSISTENT).await?;
        let existing = client.list_children(parent).await?.len();
        // Batches are atomic, so the missing children start at a batch boundary.
        for start in (existing..*count).step_by(BATCH_SIZE) {
            create_batch(&client, parent, start..(start + BATCH_SIZE).min(*count)).await?;
        }
        println!("{parent} has {count} children");
    }
    let root = TREE;
    let [branches, twigs, leaves] = size().tree;
    client.mkdir(root, &PERSISTENT).await?;
    for branch in client.list_children(root).await?.len()..branches {
        let mut paths = vec![format!("{root}/branch-{branch:03}")];
        for twig in 0..twigs {
            let twig = format!("{}/twig-{twig:02}", paths[0]);
            paths.push(twig.clone());
            paths.extend((0..leaves).map(|leaf| format!("{twig}/leaf-{leaf}")));
        }
        let mut writer = client.new_multi_writer();
        for (index, path) in paths.iter().enumerate() {
            writer.add_create(path, &data(index), &PERSISTENT)?;
        }
        commit(writer).await?;
    }
    println!("{root} has {} znodes", tree_znodes());
    Ok(())
}

/// Returns the data of a znode. Of every ten values, eight are short, one is 1 kB and one is 4 kB:
/// 600 bytes on average.
fn data(index: usize) -> Vec<u8> {
    let length = match index % 10 {
        0 => 4_000,
        1 => 1_000,
        _ => 125,
    };
    br#"{"retries": 3, "timeout": "30s"} "#.iter().copied().cycle().take(length).collect()
}

/// Deletes an imported znode and its children.
pub async fn remove(client: &Client, parent: &str) -> BenchResult {
    let names = client.list_children(parent).await?;
    for names in names.chunks(BATCH_SIZE) {
        let mut writer = client.new_multi_writer();
        for name in names {
            writer.add_delete(&format!("{parent}/{name}"), None)?;
        }
        commit(writer).await?;
    }
    Ok(client.delete(parent, None).await?)
}

async fn create_batch(
    client: &Client,
    parent: &str,
    indices: std::ops::Range<usize>,
) -> BenchResult {
    let mut writer = client.new_multi_writer();
    for index in indices {
        writer.add_create(&format!("{parent}/item-{index:06}"), b"{}", &PERSISTENT)?;
    }
    commit(writer).await
}

pub async fn commit(mut writer: MultiWriter<'_>) -> BenchResult {
    match writer.commit().await {
        Ok(_) => Ok(()),
        Err(
            MultiWriteError::RequestFailed { source }
            | MultiWriteError::OperationFailed { source, .. },
        ) => Err(source.into()),
    }
}

/// Creates and deletes a child, which invalidates any cached list of children.
pub async fn touch_children(client: &Client, parent: &str) -> Result<(), Error> {
    let path = format!("{parent}/stirred");
    client.create(&path, b"", &PERSISTENT).await?;
    client.delete(&path, None).await
}
