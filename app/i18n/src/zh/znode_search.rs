use menagerie_view::znodes::search::FindPage;

use super::super::znode_search::{ZnodeSearchMessages, total_if_unfinished};
use crate::number::thousands;

pub const ZNODE_SEARCH: ZnodeSearchMessages = ZnodeSearchMessages {
    open: "搜索",
    open_below: "在此之下搜索",
    title: |path| format!("在 {path} 下搜索"),
    hint: "名称或数据的一部分",
    below: "范围",
    submit: "搜索",
    cost: |total| match total {
        Some(total) => format!("将搜索 {} 个 znode 的名称和数据，可随时停止。", thousands(total)),
        None => "将搜索名称和数据，可随时停止。".into(),
    },
    progress,
    searched: "已搜索",
    resume: "继续",
    stop: "停止",
    no_match: "未找到",
    no_match_detail: "没有名称包含此文本，数据的前 64 kB 中也没有。",
    caption: "找到的 znode，按目录树顺序",
    columns: ["路径", "匹配位置", "大小", "版本", "修改时间"],
    in_name: "名称",
};

fn progress(page: &FindPage) -> String {
    let scanned = match total_if_unfinished(page) {
        Some(total) => format!("{} / {}", thousands(page.read), thousands(total)),
        None => thousands(page.read),
    };
    let denied = if page.denied == 0 { String::new() } else { format!("，{} 个被 ACL 隐藏", thousands(page.denied)) };
    let throttled = if page.throttled { "，为减轻集群负载已放慢" } else { "" };
    format!("已搜索 {scanned} 个 znode，找到 {} 个{denied}{throttled}", thousands(page.hits.len() as u64))
}
