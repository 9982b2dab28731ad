//! Bring back on an ensemble that Menagerie created, where it has the super-user.

use super::*;
use crate::support::{preview::confirm_preview, users::grant_editor_role};

#[tokio::test(flavor = "multi_thread")]
async fn subtree_with_a_read_only_parent_comes_back() {
    let fixture = Fixture::new(1).await;
    let server = &fixture.server;
    server.sign_in().await;
    grant_editor_role(server).await;
    let read = "result = [zk.get('/closed/child')[0].decode(), zk.get_acls('/closed')[0][0].perms]";
    let create = [
        "zk.create('/closed/child', b'precious', makepath=True)",
        "zk.set_acls('/closed', [make_acl('world', 'anyone', read=True, admin=True)])",
        read,
    ];
    let before = fixture.run(&create).await;
    back_up(server, &fixture.name()).await;
    let delete = [
        "zk.set_acls('/closed', [make_acl('world', 'anyone', all=True)])",
        "zk.delete('/closed', recursive=True)",
    ];
    fixture.run(&delete).await;

    let form = format!("/ensembles/{}/backups/preview", fixture.name());
    let chosen = server.post(&form, &[("one_path", "yes"), ("path", "/closed")]).await;
    let preview = format!("{}{}", server.url, TestServer::location(&chosen));
    confirm_preview(&server.client, &preview).await;
    let is_back =
        async || fixture.run(&["result = bool(zk.exists('/closed/child'))"]).await == true;
    wait_until("the subtree is back", 60, is_back).await;
    assert_eq!(fixture.run(&[read]).await, before);
}
