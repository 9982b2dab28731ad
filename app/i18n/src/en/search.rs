use menagerie_model::fleet::search::Found;

use super::{super::search::SearchWords, count, health::HEALTH, operation::OPERATION};

pub const SEARCH: SearchWords = SearchWords {
    title: "Search",
    hint: "Ensemble, pod, node, person or action",
    recent: "Recent",
    examples: "For example: orders, zk-orders-2, restart orders.",
    nothing: "No matches",
    nothing_why: "Try part of a name.",
    about: |found| match found {
        Found::Action { .. } => "Action".into(),
        Found::Ensemble { health, .. } => format!("Ensemble, {}", (HEALTH.word)(*health)),
        Found::Member { myid, node: Some(node), .. } => format!("Member {myid}, on {node}"),
        Found::Member { myid, node: None, .. } => format!("Member {myid}"),
        Found::Node { cluster, members, .. } => format!("Node on {cluster}, {}", count(*members, "member", "members")),
        Found::Operation { row } => format!("Operation, {}", (OPERATION.state)(row.state)),
        Found::Person { .. } => "Account".into(),
    },
    page: "Page",
};
