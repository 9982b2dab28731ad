//! A request that waits is counted for those who can decide it.

use menagerie_model::requests::RequestId;
use menagerie_view::requests::{changes::ChangesQuery, permissions::RequestAction};

use super::{Member, Team};

#[tokio::test(flavor = "multi_thread")]
async fn request_waits_for_approvers_until_it_is_decided() {
    let team = Team::new().await;
    let services = &team.server.app.services;
    let mei = team.person("mei", "admin").await;
    let approver = team.person("jonas", "approver").await;
    let viewer = team.person("ana", "viewer").await;
    let creation = RequestId(team.file_for_tomorrow(&mei, "zk").await);
    let name = team.unschedulable_ensemble().await;
    let count = |member: &Member| services.fleet().get_viewer(&member.cx).unwrap().waiting;
    team.server.wait_until("the creation is counted", async || count(&approver) == 1).await;
    assert_eq!(
        services.ensembles().get_ensemble(&approver.cx, &name).await.unwrap().requests,
        [],
        "it is for another ensemble of that name"
    );
    for (member, is_waiting) in [(&approver, true), (&mei, false), (&viewer, false)] {
        assert_eq!(count(member), u32::from(is_waiting), "{}", member.cx.actor);
        let page = services
            .requests()
            .list_changes(&member.cx, None, &ChangesQuery::default())
            .await
            .unwrap();
        let (listed, empty) =
            if is_waiting { (page.waiting, page.others) } else { (page.others, page.waiting) };
        assert_eq!(
            (listed.len(), listed[0].id(), empty.len()),
            (1, creation.0.as_str(), 0),
            "{}",
            member.cx.actor
        );
    }

    services
        .requests()
        .decide_request(&approver.cx, &creation, RequestAction::Decline, "not now", None)
        .await
        .unwrap();
    team.server
        .wait_until("the creation is no longer counted", async || count(&approver) == 0)
        .await;
}
