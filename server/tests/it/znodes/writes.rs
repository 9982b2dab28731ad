//! When the response to a write is lost, another session can determine whether it was applied.

use menagerie_model::{
    EnsembleName,
    znodes::{ZnodePath, change::ZnodeMode},
};
use menagerie_zookeeper::{ZnodeCaches, session::Session, znodes::Write};

use crate::support::{
    member_proxy::{MemberProxy, Mode},
    members::Members,
    sessions::{hosts, open_session},
};

pub async fn connect_session(address: std::net::SocketAddr) -> Session {
    open_session(&ZnodeCaches::default(), &EnsembleName::new("test", "it", "orders"), || {
        hosts(&[address])
    })
    .await
}

#[tokio::test]
async fn write_with_lost_response_is_detected_as_applied() {
    let members = Members::shared().await;
    let proxy = MemberProxy::start(members.addresses[0]).await;
    let proxied = connect_session(proxy.address).await;
    let direct = connect_session(members.addresses[2]).await;
    let root = format!("/writes-{:08x}", rand::random::<u32>());
    let path = |subpath: &str| ZnodePath::parse(&format!("{root}{subpath}")).unwrap();
    let acl = vec!["world:anyone:cdrwa".parse().unwrap()];
    let create = |subpath: &str| Write::Create {
        path: path(subpath),
        data: Some(b"first".to_vec()),
        acl: acl.clone(),
        mode: ZnodeMode::Persistent,
        ttl_s: None,
        sequence: None,
        final_version: None,
    };
    proxied.write(&[create(""), create("/there")], &mut Vec::new()).await.unwrap();

    proxy.set_mode(Mode::HoldResponses);
    let set = |version| Write::Set {
        path: path("/there"),
        data: Some(b"second".to_vec()),
        version,
        czxid: None,
        final_version: None,
    };
    let batch =
        [set(0), create("/new"), Write::Delete { path: path("/new"), version: 0, czxid: None }];
    let error = proxied.write(&batch, &mut Vec::new()).await.expect_err("no response arrives");
    assert_eq!((error.done, error.sent), (0, 3));
    assert_eq!(
        (direct.is_applied(&batch[0]).await, direct.is_applied(&batch[2]).await),
        (Some(true), Some(true))
    );
    assert_eq!(direct.is_applied(&set(1)).await, Some(false));
}

#[tokio::test]
async fn acls_in_flight_with_a_refused_one_are_reported_as_applied() {
    let session = connect_session(Members::shared().await.addresses[0]).await;
    let root = ZnodePath::parse(&format!("/writes-{:08x}", rand::random::<u32>())).unwrap();
    let acl = vec!["world:anyone:cdrwa".parse().unwrap()];
    let paths: Vec<ZnodePath> = (0..70).map(|n| root.child(&n.to_string())).collect();
    let create = |path: &ZnodePath| Write::create(path.clone(), None, acl.clone());
    let creates: Vec<Write> = std::iter::once(&root).chain(&paths).map(create).collect();
    session.write(&creates, &mut Vec::new()).await.unwrap();
    let set_acl = |path: &ZnodePath| Write::Acl {
        path: path.clone(),
        acl: acl.clone().into(),
        version: i32::from(*path == paths[40]),
        czxid: None,
    };
    let writes: Vec<Write> = paths.iter().map(set_acl).collect();

    let mut applied = Vec::new();
    let error = session.write_acls(&writes, &mut applied).await.unwrap_err();

    assert!(error.is_refusal() && error.path == paths[40], "{error:?}");
    assert_eq!(applied, (0..40).chain(41..64).collect::<Vec<usize>>());
    for (index, stat) in session.stats(&paths).await.unwrap().into_iter().enumerate() {
        assert_eq!(stat.ok().unwrap().aversion == 1, applied.contains(&index), "{index}");
    }
}

#[tokio::test]
async fn acl_of_another_client_is_not_taken_for_the_lost_write() {
    let session = connect_session(Members::shared().await.addresses[0]).await;
    let path = ZnodePath::parse(&format!("/writes-{:08x}", rand::random::<u32>())).unwrap();
    let acl = vec!["world:anyone:cdrwa".parse().unwrap()];
    let create = Write::Create {
        path: path.clone(),
        data: None,
        acl,
        mode: ZnodeMode::Persistent,
        ttl_s: None,
        sequence: None,
        final_version: None,
    };
    let set_acl = |entry: &str| Write::Acl {
        path: path.clone(),
        acl: [entry.parse().unwrap()].into(),
        version: 0,
        czxid: None,
    };
    session.write(&[create], &mut Vec::new()).await.unwrap();
    assert_eq!(session.is_applied(&set_acl("world:anyone:r")).await, Some(false));

    session.write(&[set_acl("world:anyone:rwa")], &mut Vec::new()).await.unwrap();
    assert_eq!(session.is_applied(&set_acl("world:anyone:rwa")).await, Some(true));
    assert_eq!(session.is_applied(&set_acl("world:anyone:r")).await, None);
}
