//! Two wide znodes and a tree on a real member.

use zookeeper_client::{Acls, Client, CreateMode, CreateOptions, Error, MultiWriteError, MultiWriter};

use crate::Outcome;

const PERSISTENT: CreateOptions<'_> = CreateMode::Persistent.with_acls(Acls::anyone_all());
/// Creates in one transaction: far below the megabyte that a request may have.
const BATCH: usize = 1_000;

/// The wide znodes with the number of their children.
pub const WIDE: [(&str, usize); 2] = [("/wide-20k", 20_000), ("/wide-300k", 300_000)];

/// A tree of 200,001 znodes, with the children of a znode at each depth: many small families, as Kafka's topics are.
pub const TREE: (&str, [usize; 3]) = ("/tree", [500, 57, 6]);
pub const TREE_ZNODES: usize = 1 + TREE.1[0] * (1 + TREE.1[1] * (1 + TREE.1[2]));

/// Makes the children that are not there yet.
pub async fn fill(zookeeper: &str) -> Outcome {
    let client = Client::connect(zookeeper).await?;
    for (parent, count) in WIDE {
        client.mkdir(parent, &PERSISTENT).await?;
        let there = client.list_children(parent).await?.len();
        // Batches are whole or absent, so what is missing starts at a batch's edge.
        for start in (there..count).step_by(BATCH) {
            batch(&client, parent, start..count.min(start + BATCH)).await?;
        }
        println!("{parent} has {count} children");
    }
    let (root, [branches, twigs, leaves]) = TREE;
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
    println!("{root} has {TREE_ZNODES} znodes");
    Ok(())
}

/// Of ten values eight are short, one has a kilobyte, and one four: 600 bytes on the average.
fn data(index: usize) -> Vec<u8> {
    let length = match index % 10 {
        0 => 4_000,
        1 => 1_000,
        _ => 125,
    };
    br#"{"retries": 3, "timeout": "30s"} "#.iter().copied().cycle().take(length).collect()
}

/// Takes away what an import made.
pub async fn remove(client: &Client, parent: &str) -> Outcome {
    let names = client.list_children(parent).await?;
    for names in names.chunks(BATCH) {
        let mut writer = client.new_multi_writer();
        for name in names {
            writer.add_delete(&format!("{parent}/{name}"), None)?;
        }
        commit(writer).await?;
    }
    Ok(client.delete(parent, None).await?)
}

async fn batch(client: &Client, parent: &str, indices: std::ops::Range<usize>) -> Outcome {
    let mut writer = client.new_multi_writer();
    for index in indices {
        writer.add_create(&format!("{parent}/item-{index:06}"), b"{}", &PERSISTENT)?;
    }
    commit(writer).await
}

async fn commit(mut writer: MultiWriter<'_>) -> Outcome {
    match writer.commit().await {
        Ok(_) => Ok(()),
        Err(MultiWriteError::RequestFailed { source } | MultiWriteError::OperationFailed { source, .. }) => Err(source.into()),
    }
}

/// A child made and deleted, so that nobody's list of the names is the present one.
pub async fn stir(client: &Client, parent: &str) -> Result<(), Error> {
    let path = format!("{parent}/stirred");
    client.create(&path, b"", &PERSISTENT).await?;
    client.delete(&path, None).await
}
