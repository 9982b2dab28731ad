//! The search reaches every page, and offers only what the user may open.

use menagerie_model::{EnsembleName, Health, VariantArray, actions::ActionKind, znodes::ZnodePath};
use menagerie_view::{
    fleet::search::{GlobalPage, SearchHit, Subpage},
    znodes::change::action::ZnodeAction,
};

use crate::support::{kube::offline_cluster, test_server::signed_in_to, users::signed_in_user};

/// Pages that are no destination of their own.
const NOT_SEARCHED: [&str; 13] = [
    "/login",
    "/status",
    "/search",
    // Another address of `/problems`.
    "/alerts",
    // The manual has its own table of contents.
    "/help/{*path}",
    // Each of these shows one row of a list that the search reaches, or one refusal.
    "/access/why",
    "/objects/{cluster}/{namespace}/{name}/{deed}",
    "/operations/{id}",
    "/packages/{cluster}/operators/{namespace}/{name}/{deed}",
    "/packages/{cluster}/{package}/{deed}",
    "/policies/show",
    "/requests/{id}",
    "/teams/home",
];

#[test]
fn search_reaches_every_page() {
    let name = || EnsembleName::new("CLUSTER", "NAMESPACE", "NAME");
    let mut hits = vec![
        SearchHit::Ensemble { name: name(), health: Health::Healthy },
        SearchHit::Znode {
            ensemble: name(),
            path: ZnodePath::root(),
            action: Some(ZnodeAction::Write),
        },
    ];
    hits.extend(
        GlobalPage::VARIANTS
            .iter()
            .map(|&page| SearchHit::Page { page, cluster: "CLUSTER".into() }),
    );
    hits.extend(
        Subpage::VARIANTS.iter().map(|&page| SearchHit::Subpage { ensemble: name(), page }),
    );
    hits.extend(ActionKind::MENU.map(|action| SearchHit::Action { ensemble: name(), action }));
    let urls: Vec<_> =
        hits.iter().map(|hit| menagerie_routes::search_result(hit).to_string()).collect();
    for pattern in server::http::ui::page_routes().iter().map(|route| route.path()) {
        let path = pattern
            .replace("{cluster}", "CLUSTER")
            .replace("{namespace}/{name}", "NAMESPACE/NAME")
            .replace("{deed}", "write");
        let is_reached = urls.iter().any(|url| url.split(['?', '#']).next() == Some(path.as_str()));
        assert!(
            is_reached || NOT_SEARCHED.contains(&pattern),
            "add {pattern} to `GlobalPage` or `Subpage`"
        );
    }
}

#[tokio::test]
async fn search_offers_only_pages_that_open() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let mei = signed_in_user(&server, "mei", "viewer", "test/orders").await;
    let hits: Vec<SearchHit> = serde_json::from_str(&mei.get_text("/ui/search?q=").await).unwrap();
    assert!(hits.len() > 10, "{hits:?}");
    for url in hits.iter().map(|hit| menagerie_routes::search_result(hit).to_string()) {
        assert_eq!(mei.get(&url).await.status(), 200, "{url}");
    }
    assert!(
        server
            .get("/search?q=credentials")
            .await
            .text()
            .await
            .unwrap()
            .contains("/access/credentials")
    );
    assert!(!mei.get_text("/search?q=credentials").await.contains("/access/credentials"));
}

#[tokio::test]
async fn pickers_list_only_visible_names() {
    let (server, _database) = signed_in_to(offline_cluster()).await;
    let mei = signed_in_user(&server, "mei", "viewer", "test/orders").await;
    for (url, name) in [("/ui/list_names?kind=User", "mei"), ("/ui/list_names?kind=Scope", "test")]
    {
        assert!(server.get(url).await.text().await.unwrap().contains(name), "{url}");
        assert_eq!(mei.get_text(url).await, "[]", "{url}");
    }
}
