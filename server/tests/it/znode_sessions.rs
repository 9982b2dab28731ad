//! Znode watches across the loss of a session.

use menagerie_model::{live::Moved, znode::ZnodePath};
use menagerie_zookeeper::znodes::Watches;
use zookeeper_client::{Acls, CreateMode};

use crate::{
    support::{
        member_wire::{Mode, Wire},
        members::{Members, connector},
        operations::until,
    },
    zk_writes::session,
};

#[tokio::test]
async fn watch_reports_changes_between_sessions() {
    let member = Members::shared().await.addresses[0];
    let (wire, client) = (Wire::before(member).await, connector().connect(&member.to_string()).await.unwrap());
    let path = ZnodePath::parse(&format!("/watched-{:08x}", rand::random::<u32>())).unwrap();
    client.create(path.as_str(), b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all())).await.unwrap();
    let (mut watches, lost) = (Watches::of(vec![path.clone()]), session(wire.address).await);
    assert_eq!(watches.look(&lost).await.unwrap(), []);
    wire.becomes(Mode::Hang);
    client.set_data(path.as_str(), b"new", None).await.unwrap();
    let next = session(member).await;
    assert_eq!(watches.look(&next).await.unwrap(), [(path.clone(), Moved::Changed)]);
    client.delete(path.as_str(), None).await.unwrap();
    until("it is gone", 60, async || watches.look(&next).await.is_ok_and(|moved| moved == [(path.clone(), Moved::Gone)])).await;
}
