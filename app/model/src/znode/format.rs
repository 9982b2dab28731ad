use serde::{Deserialize, Serialize};

/// What a program wrote as data, where its bytes tell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DataFormat {
    /// A message of HBase.
    Hbase,
    /// Who is active, by Hadoop's elector.
    Hadoop,
    /// Metadata of a ledger.
    Bookkeeper,
    /// Ledgers of a topic, or a subscription's place in them.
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
    /// A process that announces itself.
    Druid,
    /// A `ZNRecord`, as Pinot and others keep them.
    Helix,
    /// An XML document.
    Xml,
    /// Java properties.
    Properties,
    /// A stream of `ObjectOutputStream`.
    Java,
    /// Protocol Buffers of an unknown schema.
    Protobuf,
    /// A URL that was percent-encoded.
    Url,
    /// The same, as the znode's name.
    UrlName,
    /// Milliseconds since 1970.
    Time,
    /// A number of four or eight bytes.
    Number,
}
