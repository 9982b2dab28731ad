//! ClickHouse alters a table only if the version of its `metadata` znode is the one that the
//! replicas have stored. Kafka numbers its brokers by the version of `/brokers/seqid`.

use super::*;

const TABLE: &str = "def table(path, version):
    zk.create(path + '/metadata', b'columns 0', makepath=True)
    zk.create(path + '/replicas/r1/metadata_version', b'%d' % version, makepath=True)
    for step in range(version): zk.set(path + '/metadata', b'columns %d' % (step + 1))";

#[tokio::test(flavor = "multi_thread")]
async fn versions_that_applications_depend_on_are_kept() {
    let tables = "for name, version in [('altered', 2), ('new', 0), ('recreated', 5), ('same', \
        3)]: table('/ch/' + name, version)";
    let brokers = "zk.create('/kafka/brokers/seqid', makepath=True); \
        zk.set('/kafka/brokers/seqid', b''); zk.set('/kafka/brokers/seqid', b'')";
    let fixture = Fixture::new(&[TABLE, tables, brokers]).await;
    fixture.succeed("begin").await;
    let changes = [
        TABLE,
        "zk.set('/ch/altered/metadata', b'columns 3'); zk.set('/ch/altered/metadata', b'columns \
         2')",
        "zk.delete('/ch/recreated', recursive=True); table('/ch/recreated', 1)",
    ];
    fixture.on_source(&changes).await;
    fixture.succeed("copy").await;
    let read = "result = [[data.decode(), stat.version] for data, stat in \
        (zk.get('/ch/%s/metadata' % name) for name in sorted(zk.get_children('/ch')))]";
    assert_eq!(
        fixture.on_target(&[read]).await,
        json!([["columns 2", 4], ["columns 0", 0], ["columns 1", 1], ["columns 3", 3]])
    );
    assert_eq!(fixture.on_target(&["result = zk.exists('/kafka/brokers/seqid').version"]).await, 2);
}
