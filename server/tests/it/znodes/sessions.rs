//! Znode watches across the loss of a session.

use menagerie_model::znodes::{ZnodePath, ZnodeRowChange};
use menagerie_zookeeper::znodes::Watches;
use zookeeper_client::{Acls, CreateMode};

use crate::{
    support::{
        member_proxy::{MemberProxy, Mode},
        members::{Members, connector},
        operations::wait_until,
    },
    znodes::writes::connect_session,
};

#[tokio::test]
async fn watch_reports_changes_between_sessions() {
    let member = Members::shared().await.addresses[0];
    let proxy = MemberProxy::start(member).await;
    let client = connector().connect(&member.to_string()).await.unwrap();
    let path = ZnodePath::parse(&format!("/watched-{:08x}", rand::random::<u32>())).unwrap();
    client
        .create(path.as_str(), b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let mut watches = Watches::new(vec![path.clone()]);
    let lost = connect_session(proxy.address).await;
    assert_eq!(watches.poll(&lost).await.unwrap(), []);
    proxy.set_mode(Mode::Hang);
    client.set_data(path.as_str(), b"new", None).await.unwrap();
    let next = connect_session(member).await;
    assert_eq!(watches.poll(&next).await.unwrap(), [(path.clone(), ZnodeRowChange::Changed)]);
    client.delete(path.as_str(), None).await.unwrap();
    wait_until("it is gone", 60, async || {
        watches
            .poll(&next)
            .await
            .is_ok_and(|changes| changes == [(path.clone(), ZnodeRowChange::Gone)])
    })
    .await;
}
