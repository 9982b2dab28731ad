//! When the response to a write is lost, another session can determine whether it was applied.

use menagerie_model::{
    EnsembleName,
    znode::{ZnodePath, change::ZnodeMode},
};
use menagerie_zookeeper::{Browsing, session::Session, znodes::Write};

use crate::support::{
    member_wire::{Mode, Wire},
    members::Members,
    sessions::{hosts, opened},
};

pub async fn session(address: std::net::SocketAddr) -> Session {
    opened(&Browsing::default(), &EnsembleName::new("test", "it", "orders"), || hosts(&[address])).await
}

#[tokio::test]
async fn write_with_lost_response_is_detected_as_applied() {
    let members = Members::shared().await;
    let wire = Wire::before(members.addresses[0]).await;
    let (near, far) = (session(wire.address).await, session(members.addresses[2]).await);
    let root = format!("/writes-{:08x}", rand::random::<u32>());
    let path = |below: &str| ZnodePath::parse(&format!("{root}{below}")).unwrap();
    let acl = vec!["world:anyone:cdrwa".parse().unwrap()];
    let create = |below: &str| Write::Create {
        path: path(below),
        data: Some(b"first".to_vec()),
        acl: acl.clone(),
        mode: ZnodeMode::Persistent,
        ttl_s: None,
        sequence: None,
    };
    near.write(&[create(""), create("/there")], &mut Vec::new()).await.unwrap();

    wire.becomes(Mode::Unanswered);
    let set = |version| Write::Set { path: path("/there"), data: Some(b"second".to_vec()), version, czxid: None };
    let together = [set(0), create("/new"), Write::Delete { path: path("/new"), version: 0, czxid: None }];
    let lost = near.write(&together, &mut Vec::new()).await.expect_err("no response arrives");
    assert_eq!((lost.done, lost.sent), (0, 3));
    assert_eq!((far.has_made(&together[0]).await, far.has_made(&together[2]).await), (Some(true), Some(true)));
    assert_eq!(far.has_made(&set(1)).await, Some(false));
}
