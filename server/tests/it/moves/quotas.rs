//! A move with counters copies quotas.

use super::*;

const QUOTA: &str = "def quota(path, limits):
    zk.create('/zookeeper/quota' + path + '/zookeeper_limits', limits, makepath=True)
    zk.create('/zookeeper/quota' + path + '/zookeeper_stats', b'count=0,bytes=0')";

#[tokio::test(flavor = "multi_thread")]
async fn quotas_follow_the_source_and_count_the_copied_znodes() {
    let lines = [
        QUOTA,
        "for path in ['/app/a', '/gone', '/zz']: zk.create(path + '/child', b'12345', \
         makepath=True); quota(path, b'count=9,bytes=-1')",
    ];
    let fixture = Fixture::new(&lines).await;
    fixture.succeed("begin").await;
    let changes = [
        "zk.set('/zookeeper/quota/app/a/zookeeper_limits', b'count=20,bytes=-1'); \
         zk.create('/app/a/second')",
        "zk.delete('/zookeeper/quota/gone', recursive=True)",
    ];
    fixture.on_source(&changes).await;
    assert!(fixture.succeed("copy").await.contains("equal: 8 znodes"));
    let read = [
        "result = sorted(zk.get_children('/zookeeper/quota'))",
        "if result: result += [zk.get('/zookeeper/quota/%s/zookeeper_%s' % (path, \
         kind))[0].decode() for path in ['app/a', 'zz'] for kind in ['limits', 'stats']]",
    ];
    let expected = json!([
        "app",
        "zz",
        "count=20,bytes=-1",
        "count=3,bytes=5",
        "count=9,bytes=-1",
        "count=2,bytes=5"
    ]);
    assert_eq!(fixture.on_target(&read).await, expected);
}
