use serde::{Deserialize, Serialize};

/// An application's data format, detected from the bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DataFormat {
    /// An HBase message.
    Hbase,
    /// The active node, as recorded by Hadoop's elector.
    Hadoop,
    /// Metadata of a ledger.
    Bookkeeper,
    /// A topic's ledgers, or a subscription's position in them.
    Pulsar,
    /// A broker, the controller, a topic's replicas or a partition's state.
    Kafka,
    /// A collection's state, or a shard's leader.
    Solr,
    /// An entry of a replication log or queue, or a part's header.
    Clickhouse,
    /// A component's state.
    Nifi,
    /// A service instance, or items of a queue.
    Curator,
    /// A leader's address and session.
    Flink,
    /// A process announcement.
    Druid,
    /// A `ZNRecord`, as used by Pinot and others.
    Helix,
    /// An XML document.
    Xml,
    /// Java properties.
    Properties,
    /// An `ObjectOutputStream` stream.
    Java,
    /// Protocol Buffers of an unknown schema.
    Protobuf,
    /// A percent-encoded URL.
    Url,
    /// A percent-encoded URL in the znode's name.
    UrlName,
    /// Milliseconds since 1970.
    Time,
    /// A number of four or eight bytes.
    Number,
}
