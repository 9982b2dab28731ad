use menagerie_view::fleet::search::SearchHit;

use super::{super::search::SearchMessages, count, health::HEALTH, operation::OPERATION};

pub const SEARCH: SearchMessages = SearchMessages {
    title: "搜索",
    hint: "页面、操作、集群、Pod、节点或账号",
    recent: "最近打开",
    examples: "例如：orders、zk-orders-2、重启 orders、日志 orders。",
    no_match: "没有匹配项",
    no_match_detail: "请输入名称的一部分。",
    describe: |hit| match hit {
        SearchHit::Action { .. } => "操作".into(),
        SearchHit::Ensemble { health, .. } => format!("集群，{}", (HEALTH.label)(*health)),
        SearchHit::Member { myid, node: Some(node), .. } => format!("成员 {myid}，位于 {node}"),
        SearchHit::Member { myid, node: None, .. } => format!("成员 {myid}"),
        SearchHit::Node { cluster, members, .. } => format!("{cluster} 上的节点，{}", count(*members, "个成员")),
        SearchHit::Operation { row } => format!("运行中的操作，{}", (OPERATION.state)(row.state)),
        SearchHit::Page { .. } | SearchHit::Subpage { .. } => "页面".into(),
        SearchHit::Znode { .. } => "Znode".into(),
        SearchHit::User { .. } => "账号".into(),
    },
};
