use menagerie_view::fleet::search::SearchHit;

use super::{super::search::SearchMessages, count, health::HEALTH, operation::OPERATION};

pub const SEARCH: SearchMessages = SearchMessages {
    title: "Search",
    hint: "Page, action, ensemble, pod, node or person",
    recent: "Recent",
    examples: "For example: orders, zk-orders-2, restart orders, logs orders.",
    no_match: "No matches",
    no_match_detail: "Try part of a name.",
    describe: |hit| match hit {
        SearchHit::Action { .. } => "Action".into(),
        SearchHit::Ensemble { health, .. } => format!("Ensemble, {}", (HEALTH.label)(*health)),
        SearchHit::Member { myid, node: Some(node), .. } => format!("Member {myid}, on {node}"),
        SearchHit::Member { myid, node: None, .. } => format!("Member {myid}"),
        SearchHit::Node { cluster, members, .. } => format!("Node on {cluster}, {}", count(*members, "member", "members")),
        SearchHit::Operation { row } => format!("Operation, {}", (OPERATION.state)(row.state)),
        SearchHit::Page { .. } | SearchHit::Subpage { .. } => "Page".into(),
        SearchHit::Znode { .. } => "Znode".into(),
        SearchHit::User { .. } => "Account".into(),
    },
};
