use menagerie_model::fleet::search::Found;

use super::{super::search::SearchWords, count, health::HEALTH, operation::OPERATION};

pub const SEARCH: SearchWords = SearchWords {
    title: "搜索",
    hint: "集群、Pod、节点、账号或操作",
    recent: "最近打开",
    examples: "例如：orders、zk-orders-2、重启 orders。",
    nothing: "没有匹配项",
    nothing_why: "请输入名称的一部分。",
    about: |found| match found {
        Found::Action { .. } => "操作".into(),
        Found::Ensemble { health, .. } => format!("集群，{}", (HEALTH.word)(*health)),
        Found::Member { myid, node: Some(node), .. } => format!("成员 {myid}，位于 {node}"),
        Found::Member { myid, node: None, .. } => format!("成员 {myid}"),
        Found::Node { cluster, members, .. } => format!("{cluster} 上的节点，{}", count(*members, "个成员")),
        Found::Operation { row } => format!("运行中的操作，{}", (OPERATION.state)(row.state)),
        Found::Person { .. } => "账号".into(),
    },
    page: "页面",
};
