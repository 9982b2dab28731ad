//! The workloads. Each has a tree, modelled on the real product's, and sessions that use it.

mod hbase;
mod inventory;
mod kafka;
mod payments;
mod solr;

use clap::ValueEnum;
use futures::future::BoxFuture;
use zookeeper_client::Error;

use crate::session;

/// The product that the clients imitate.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Kind {
    /// Kafka brokers in ZooKeeper mode.
    Kafka,
    /// SolrCloud, with one collection of 20,000 children.
    Solr,
    /// Workers with locks, a queue and an election.
    Payments,
    /// HBase region servers.
    Hbase,
    /// Services that register themselves.
    Inventory,
}

/// Fills the tree, leaving existing znodes unchanged.
pub async fn fill(kind: Kind, address: &str) -> Result<(), Error> {
    let client = session::connect(address).await?;
    match kind {
        Kind::Kafka => kafka::fill(&client).await,
        Kind::Solr => solr::fill(&client).await,
        Kind::Payments => payments::fill(&client).await,
        Kind::Hbase => hbase::fill(&client).await,
        Kind::Inventory => inventory::fill(&client).await,
    }
}

/// Returns the workload's sessions, each of which runs forever.
pub fn sessions(kind: Kind, address: &str) -> Vec<BoxFuture<'static, ()>> {
    match kind {
        Kind::Kafka => kafka::sessions(address),
        Kind::Solr => solr::sessions(address),
        Kind::Payments => payments::sessions(address),
        Kind::Hbase => hbase::sessions(address),
        Kind::Inventory => inventory::sessions(address),
    }
}
