use menagerie_view::fleet::search::SearchHit;

use super::super::{count, ensemble::health::HEALTH, operations::OPERATION};
use crate::fleet::search::SearchMessages;

pub const SEARCH: SearchMessages = SearchMessages {
    title: text!("Search", "搜索"),
    hint: text!("Page, action, ensemble, pod, node or person", "页面、操作、集群、Pod、节点或账号"),
    recent: text!("Recent", "最近打开"),
    examples: text!(
        "For example: orders, zk-orders-2, restart orders, logs orders.",
        "例如：orders、zk-orders-2、重启 orders、日志 orders。"
    ),
    no_match: text!("No matches", "没有匹配项"),
    no_match_detail: text!("Try part of a name.", "请输入名称的一部分。"),
    describe: |hit| match hit {
        SearchHit::Action { .. } => message!("Action", "操作"),
        SearchHit::Ensemble { health, .. } => {
            message!("Ensemble, {}", "集群，{}", (HEALTH.label)(*health))
        }
        SearchHit::Member { myid, node: Some(node), .. } => {
            message!("Member {myid}, on {node}", "成员 {myid}，位于 {node}")
        }
        SearchHit::Member { myid, node: None, .. } => message!("Member {myid}", "成员 {myid}"),
        SearchHit::Node { cluster, members, .. } => {
            message!("Node on {cluster}, {}", "{cluster} 上的节点，{}", count::members(*members))
        }
        SearchHit::Operation { row } => {
            message!("Operation, {}", "运行中的操作，{}", (OPERATION.state)(row.state))
        }
        SearchHit::Page { .. } | SearchHit::Subpage { .. } => message!("Page", "页面"),
        SearchHit::Znode { .. } => message!("Znode", "Znode"),
        SearchHit::User { .. } => message!("Account", "账号"),
    },
};
