use menagerie_model::znode::search::FindPage;

use super::super::znode_search::ZnodeSearchWords;
use crate::number::thousands;

pub const ZNODE_SEARCH: ZnodeSearchWords = ZnodeSearchWords {
    open: "搜索",
    open_below: "在此之下搜索",
    title: |path| format!("在 {path} 下搜索"),
    hint: "名称或数据的一部分",
    below: "范围",
    submit: "搜索",
    price: |all| match all {
        Some(all) => format!("将搜索 {} 个 znode 的名称和数据，可随时停止。", thousands(all)),
        None => "将搜索名称和数据，可随时停止。".into(),
    },
    progress,
    searched: "已搜索",
    go_on: "继续",
    stop: "停止",
    nothing: "未找到",
    nothing_why: "没有名称包含此文本，数据的前 64 kB 中也没有。",
    caption: "找到的 znode，按目录树顺序",
    columns: ["路径", "匹配位置", "大小", "版本", "修改时间"],
    in_name: "名称",
};

fn progress(page: &FindPage) -> String {
    let read = match page.all {
        Some(all) if page.next.is_some() => format!("{} / {}", thousands(page.read), thousands(all)),
        _ => thousands(page.read),
    };
    let denied = if page.denied == 0 { String::new() } else { format!("，{} 个被 ACL 隐藏", thousands(page.denied)) };
    let slowed = if page.slowed { "，为减轻集群负载已放慢" } else { "" };
    format!("已搜索 {read} 个 znode，找到 {} 个{denied}{slowed}", thousands(page.hits.len() as u64))
}
