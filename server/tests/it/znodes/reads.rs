//! Reads znodes from a real ensemble: 20,000 children, ACLs, ephemerals, a megabyte of binary data,
//! and a broken session.

use std::{cell::Cell, sync::Arc, time::Duration};

use menagerie_model::{
    EnsembleName, Verb,
    access::{Credential, CredentialId, Scheme, Scope},
    znodes::ZnodePath,
};
use menagerie_zookeeper::{
    ZnodeCaches,
    name_list::NameRange,
    session::{CredentialIds, Session, SessionParams},
    znodes::{MAX_CHILD_LIST_BYTES, ReadError, StatResult, Step, Walk},
};
use tokio::time::{Instant, timeout};
use zookeeper_client::{Acl, Acls, AuthId, Client, CreateMode, Permission};

use crate::support::{
    credentials::create_protected,
    member_proxy::{self as proxy, MemberProxy},
    members::{Members, connector},
    operations::wait_until,
    sessions::{hosts, open_session},
};

fn path(text: &str) -> ZnodePath {
    ZnodePath::parse(text).unwrap()
}

fn orders() -> EnsembleName {
    EnsembleName::new("test", "it", "orders")
}

async fn writer(members: &Members) -> Client {
    connector().connect(&members.addresses[0].to_string()).await.unwrap()
}

async fn reader(znode_caches: &ZnodeCaches, members: &Members) -> Session {
    open_session(znode_caches, &orders(), || hosts(&members.addresses)).await
}

#[tokio::test]
async fn large_child_list_is_cached_until_it_changes() {
    let members = Members::shared().await;
    let client = writer(members).await;
    let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
    client.create("/many", b"", &options).await.unwrap();
    for batch in 0..40 {
        let mut writes = client.new_multi_writer();
        for n in 0..500 {
            writes.add_create(&format!("/many/n-{:05}", batch * 500 + n), b"x", &options).unwrap();
        }
        writes.commit().await.unwrap();
    }

    let znode_caches = ZnodeCaches::default();
    let session = reader(&znode_caches, members).await;
    let many = path("/many");
    let stat = session.stat(&many).await.unwrap();
    let names = znode_caches
        .names
        .get(&orders(), &session, &many, &stat, MAX_CHILD_LIST_BYTES)
        .await
        .unwrap()
        .unwrap();
    let first = session
        .children(&many, &Vec::from_iter(names.range(0..200).map(str::to_owned)))
        .await
        .unwrap();
    assert_eq!(
        (names.len(), first.len(), first[0].name.as_str(), first[0].num_children),
        (20_000, 200, "n-00000", Some(0))
    );

    let cached = znode_caches
        .names
        .get(&orders(), &session, &many, &stat, MAX_CHILD_LIST_BYTES)
        .await
        .unwrap()
        .unwrap();
    assert!(Arc::ptr_eq(&names, &cached), "the list was fetched twice");
    client.delete("/many/n-00000", None).await.unwrap();
    let updated_stat = async {
        loop {
            let stat = session.stat(&many).await.unwrap();
            if stat.num_children == 19_999 {
                return stat;
            }
        }
    };
    let stat = timeout(Duration::from_secs(60), updated_stat)
        .await
        .expect("the session's server sees the deletion");
    let fresh = znode_caches
        .names
        .get(&orders(), &session, &many, &stat, MAX_CHILD_LIST_BYTES)
        .await
        .unwrap()
        .unwrap();
    assert_eq!((fresh.len(), fresh.iter().next()), (19_999, Some("n-00001")));
}

#[tokio::test]
async fn reads_respect_acls_and_mask_digests() {
    let members = Members::shared().await;
    let client = writer(members).await;
    let secret =
        [Acl::new(Permission::ALL, AuthId::new("digest", "ann:xQJmxLMiHGwaqBvst5y6rkB6HQs="))];
    client
        .create("/secret", b"hush", &CreateMode::Persistent.with_acls(Acls::new(&secret)))
        .await
        .unwrap();
    let readable = [Acl::new(Permission::READ, AuthId::anyone()), secret[0].clone()];
    client
        .create("/shown", b"hello", &CreateMode::Persistent.with_acls(Acls::new(&readable)))
        .await
        .unwrap();

    let session = reader(&ZnodeCaches::default(), members).await;
    assert!(matches!(session.data(&path("/secret")).await, Err(ReadError::NoAuth)));
    assert!(matches!(
        session.names(&path("/secret"), NameRange::default()).await,
        Err(ReadError::NoAuth)
    ));
    let stats = session.stats(&[path("/secret"), path("/shown"), path("/nowhere")]).await.unwrap();
    assert!(
        matches!(stats[..], [StatResult::Denied, StatResult::Stat(_), StatResult::NotFound]),
        "{stats:?}"
    );
    let listed =
        session.children(&ZnodePath::root(), &["secret".into(), "shown".into()]).await.unwrap();
    assert_eq!(listed.iter().map(|child| child.num_children).collect::<Vec<_>>(), [None, Some(0)]);
    let acl = session.acl(&path("/shown")).await.unwrap();
    assert!(
        acl.iter().any(|entry| entry.scheme == "digest" && entry.clone().masked().id == "ann:x"),
        "{acl:?}"
    );
    assert!(matches!(session.stat(&path("/nowhere")).await, Err(ReadError::NoNode)));
}

#[tokio::test]
async fn reads_return_ephemeral_owner_and_large_data() {
    let members = Members::shared().await;
    let client = writer(members).await;
    client
        .create("/held", b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let binary: Vec<u8> = (0..1_000_000_u32).map(|n| n.to_le_bytes()[0]).collect();
    client
        .create("/binary", &binary, &CreateMode::Persistent.with_acls(Acls::anyone_all()))
        .await
        .unwrap();

    let session = reader(&ZnodeCaches::default(), members).await;
    let stat = session.stat(&path("/held")).await.unwrap();
    assert_eq!(stat.ephemeral_owner, Some(client.session_id().to_string()));
    assert_eq!(session.data(&path("/binary")).await.unwrap(), binary);
}

#[tokio::test]
async fn shared_session_reconnects_through_another_member() {
    let members = Members::shared().await;
    let proxy = MemberProxy::start(members.addresses[0]).await;
    let znode_caches = ZnodeCaches::default();
    let first = open_session(&znode_caches, &orders(), || hosts(&[proxy.address])).await;
    let second = znode_caches
        .sessions
        .get(&orders(), CredentialIds::default(), async || panic!("a second session was opened"))
        .await
        .unwrap();
    assert!(second.stat(&ZnodePath::root()).await.is_ok());

    proxy.set_mode(proxy::Mode::Cut);
    let first_error = async {
        loop {
            if let Err(error) = first.stat(&ZnodePath::root()).await {
                return error;
            }
        }
    };
    let error = timeout(Duration::from_secs(60), first_error)
        .await
        .expect("the session is lost once its connection is cut");
    assert!(matches!(error, ReadError::NoResponse(_)), "{error:?}");
    let third =
        open_session(&znode_caches, &orders(), || hosts(&[proxy.address, members.addresses[1]]))
            .await;
    assert_eq!(third.pod, members.addresses[1].to_string());
    assert!(third.stat(&ZnodePath::root()).await.is_ok());
}

#[tokio::test]
async fn session_in_use_gains_a_login_that_was_unreadable_at_first() {
    let members = Members::shared().await;
    let protected = path(&create_protected(&members.addresses[0].to_string(), "app:s3cret").await);
    let credential = Credential {
        id: CredentialId("1".into()),
        scope: Scope::Everything,
        scheme: Scheme::Digest,
        user: "app".into(),
        verb: Verb::ZnodeWrite,
    };
    let znode_caches = ZnodeCaches::default();
    let read = async |password: Option<&str>| {
        let logins = Vec::from_iter(password.map(|password| (credential.clone(), password.into())));
        let open = async || SessionParams { logins, ..hosts(&members.addresses) };
        let session = znode_caches
            .sessions
            .get(&orders(), [credential.id.clone()].into(), open)
            .await
            .ok()?;
        Some(session.data(&protected).await)
    };
    wait_until("the session without the login is refused", 60, async || {
        matches!(read(None).await, Some(Err(ReadError::NoAuth)))
    })
    .await;
    wait_until("the session has the login", 50, async || {
        matches!(read(Some("s3cret")).await, Some(Ok(_)))
    })
    .await;
}

#[tokio::test]
async fn session_keeps_its_route_until_its_last_user_ends() {
    let members = Members::shared().await;
    let route = Arc::new(());
    let params = || {
        let mut params = hosts(&members.addresses);
        params.hosts.resources = Box::new(Arc::clone(&route));
        params
    };
    let znode_caches = ZnodeCaches::default();
    let session = open_session(&znode_caches, &orders(), params).await;
    znode_caches.sessions.close(&orders());
    assert_eq!(Arc::strong_count(&route), 2);
    drop(session);
    assert_eq!(Arc::strong_count(&route), 1);
}

#[tokio::test]
async fn session_opens_after_two_members_have_stalled() {
    let members = Members::shared().await;
    let stalled = MemberProxy::start(members.addresses[0]).await;
    stalled.set_mode(proxy::Mode::Hang);
    let addresses = [stalled.address, stalled.address, members.addresses[1]];
    let session = open_session(&ZnodeCaches::default(), &orders(), || hosts(&addresses)).await;
    assert_eq!(session.pod, members.addresses[1].to_string());
}

#[tokio::test]
async fn waiting_callers_share_one_failed_attempt() {
    let sessions = ZnodeCaches::default().sessions;
    let attempts = Cell::new(0);
    let get = async || {
        let open = async || {
            attempts.set(attempts.get() + 1);
            tokio::task::yield_now().await;
            hosts(&[])
        };
        sessions.get(&orders(), CredentialIds::default(), open).await.is_err()
    };
    assert_eq!(tokio::join!(get(), get(), get()), (true, true, true));
    assert_eq!(attempts.get(), 1);
    assert!(get().await);
    assert_eq!(attempts.get(), 2, "a later caller tries again");
}

#[tokio::test]
async fn session_fails_fast_without_reachable_member() {
    let started = Instant::now();
    let closed_port = [std::net::SocketAddr::from(([127, 0, 0, 1], 9))];
    assert!(
        ZnodeCaches::default()
            .sessions
            .get(&orders(), CredentialIds::default(), async || hosts(&closed_port))
            .await
            .is_err()
    );
    assert!(started.elapsed() < Duration::from_secs(3));
}

/// Walks a tree, resuming after every `page_size` znodes as a paginating client does.
async fn walk_in_pages(session: &Session, root: &ZnodePath, page_size: usize) -> Vec<String> {
    let mut paths = Vec::new();
    let mut walk = Walk::new(root);
    let mut remaining = page_size;
    while let Some(step) = walk.next(session).await.unwrap() {
        let Step::Found(entry) = step else { panic!("nothing is hidden here") };
        paths.push(entry.path.to_string());
        remaining -= 1;
        if remaining == 0 {
            walk = Walk::after(session, root, &entry.path).await.unwrap();
            remaining = page_size;
        }
    }
    paths
}

#[tokio::test]
async fn walk_visits_every_znode_once_in_order() {
    let members = Members::shared().await;
    let client = writer(members).await;
    let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
    let root = format!("/walk-{:08x}", rand::random::<u32>());
    // Each znode is a child of an earlier one. The names include characters that sort before and
    // after a slash.
    let mut paths = vec![root.clone()];
    let mut seed = 7_u32;
    for n in 0..400_usize {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        let parent = paths[(seed >> 8) as usize % paths.len()].clone();
        paths.push(format!("{parent}/{}{n}", ["a", "a-", "Z", "ü", "~"][n % 5]));
    }
    for path in &paths {
        client.create(path, path.as_bytes(), &options).await.unwrap();
    }
    paths.sort_by(|a, b| a.split('/').cmp(b.split('/')));

    let znode_caches = ZnodeCaches::default();
    let new = reader(&znode_caches, members).await;
    let root = path(&root);
    assert_eq!(walk_in_pages(&new, &root, usize::MAX).await, paths);
    assert_eq!(walk_in_pages(&new, &root, 7).await, paths);
    let old = || {
        let mut old = hosts(&members.addresses);
        old.hosts.hosts.iter_mut().for_each(|host| host.supports_multi_read = false);
        old
    };
    let old = open_session(&znode_caches, &EnsembleName::new("test", "it", "old"), old).await;
    assert_eq!(walk_in_pages(&old, &root, usize::MAX).await, paths);
    assert_eq!((new.count(&root).await, old.count(&root).await), (Some(401), None));
}

#[tokio::test]
async fn resumed_walk_reports_unreadable_ancestor() {
    let members = Members::shared().await;
    let client = writer(members).await;
    for znode in ["/resumed/a/b", "/resumed/a/c", "/resumed/d"] {
        client.mkdir(znode, &CreateMode::Persistent.with_acls(Acls::anyone_all())).await.unwrap();
    }
    client
        .set_acl("/resumed/a", &[Acl::new(Permission::ADMIN, AuthId::anyone())], None)
        .await
        .unwrap();
    let session = reader(&ZnodeCaches::default(), members).await;
    session.sync().await.unwrap();
    let mut walk = Walk::after(&session, &path("/resumed"), &path("/resumed/a/b")).await.unwrap();
    assert_eq!(walk.denied_ancestor, Some(path("/resumed/a")));
    assert_eq!(walk.next(&session).await.unwrap().unwrap().path(), &path("/resumed/d"));
}

#[tokio::test]
async fn walk_resumes_below_more_ancestors_than_one_request_lists() {
    let members = Members::shared().await;
    let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
    let level = |depth: usize| format!("/comb{}", "/m".repeat(depth));
    let client = writer(members).await;
    let mut writes = client.new_multi_writer();
    for depth in 0..300 {
        for name in ["", "/a", "/z"] {
            writes.add_create(&format!("{}{name}", level(depth)), b"", &options).unwrap();
        }
    }
    writes.commit().await.unwrap();
    let session = reader(&ZnodeCaches::default(), members).await;
    session.sync().await.unwrap();

    let last = path(&format!("{}/a", level(299)));
    let mut walk = Walk::after(&session, &path("/comb"), &last).await.unwrap();
    for depth in (0..300).rev() {
        let step = walk.next(&session).await.unwrap().unwrap();
        assert_eq!(step.path().as_str(), format!("{}/z", level(depth)));
    }
    assert!(walk.next(&session).await.unwrap().is_none());

    // The ensemble is shared.
    let mut deletes = client.new_multi_writer();
    for depth in (0..300).rev() {
        for name in ["/a", "/z", ""] {
            deletes.add_delete(&format!("{}{name}", level(depth)), None).unwrap();
        }
    }
    deletes.commit().await.unwrap();
}
