use menagerie_view::znodes::search::FindPage;

use super::super::count;
use crate::{
    number::thousands,
    znodes::search::HitColumns,
    znodes::search::{ZnodeSearchMessages, total_if_unfinished},
};

pub const ZNODE_SEARCH: ZnodeSearchMessages = ZnodeSearchMessages {
    open: text!("Search", "搜索"),
    open_below: text!("Search below", "在此之下搜索"),
    title: |path| message!("Search below {path}", "在 {path} 下搜索"),
    hint: text!("Part of a name or of the data", "名称或数据的一部分"),
    below: text!("Below", "范围"),
    submit: text!("Search", "搜索"),
    cost: |total| match total {
        Some(total) => message!(
            "Searches the names and data of {}. You can stop it at any time.",
            "将搜索 {} 的名称和数据，可随时停止。",
            count::znodes(total)
        ),
        None => message!(
            "Searches names and data. You can stop it at any time.",
            "将搜索名称和数据，可随时停止。"
        ),
    },
    progress,
    searched: text!("Searched", "已搜索"),
    resume: text!("Continue", "继续"),
    stop: text!("Stop", "停止"),
    no_match: text!("Nothing found", "未找到"),
    no_match_detail: text!(
        "No name contains this text, and no data in its first 64 kB.",
        "没有名称包含此文本，数据的前 64 kB 中也没有。"
    ),
    caption: text!("Znodes found, in tree order", "找到的 znode，按目录树顺序"),
    columns: HitColumns {
        path: text!("Path", "路径"),
        excerpt: text!("Found in", "匹配位置"),
        size: text!("Size", "大小"),
        version: text!("Version", "版本"),
        changed: text!("Changed", "修改时间"),
    },
    in_name: text!("name", "名称"),
};

fn progress(page: &FindPage) -> String {
    let scanned = match total_if_unfinished(page) {
        Some(total) => message!("{} of {}", "{} / {}", thousands(page.read), count::znodes(total)),
        None => count::znodes(page.read),
    };
    let hits = thousands(page.hits.len() as u64);
    let denied = if page.denied == 0 {
        String::new()
    } else {
        message!(", {} hidden by ACLs", "，{} 个被 ACL 隐藏", thousands(page.denied))
    };
    let throttled = if page.throttled {
        text!(", slowed down to spare the ensemble", "，为减轻集群负载已放慢")
    } else {
        ""
    };
    message!(
        "{hits} found in {scanned}{denied}{throttled}",
        "已搜索 {scanned}，找到 {hits} 个{denied}{throttled}"
    )
}
