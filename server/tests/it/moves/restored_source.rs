//! A copy notices the earlier ACLs that a restore of the source brings back.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn copy_has_the_acls_of_a_source_that_was_restored_after_the_rehearsal() {
    let closed = "for path in ['/set', '/recreated']: zk.create(path, acl=[make_acl('world', \
        'anyone', read=True, admin=True)])";
    let mut fixture = Fixture::new(&["zk.create('/first')", closed]).await;
    let files = fs::read_dir(&fixture.source.files).unwrap().map(|entry| entry.unwrap().path());
    let saved: Vec<_> = files.map(|path| (fs::read(&path).unwrap(), path)).collect();
    fixture
        .on_source(&["zk.set_acls('/set', [make_acl('world', 'anyone', all=True)]); \
            zk.delete('/recreated'); zk.create('/recreated')"])
        .await;
    fixture.succeed("begin").await;

    fixture.source.server = None;
    fs::remove_dir_all(&fixture.source.files).unwrap();
    fs::create_dir(&fixture.source.files).unwrap();
    for (content, path) in saved {
        fs::write(path, content).unwrap();
    }
    fixture.source.start();
    let read = ["result = [zk.get_acls(path)[0][0].perms for path in ['/set', '/recreated']]"];
    assert_eq!(fixture.on_source(&read).await, json!([17, 17]));
    // Menagerie's session has to end first.
    wait_until("the copy succeeds", 10, async || fixture.run("copy").await.0 == 0).await;
    assert_eq!(fixture.on_target(&read).await, json!([17, 17]));
}
