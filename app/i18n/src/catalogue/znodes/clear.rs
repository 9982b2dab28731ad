use menagerie_view::znodes::change::clear::ClearPreview;

use super::super::count;
use crate::{
    number::{bytes, thousands},
    znodes::clear::ZnodeClearMessages,
};

pub const ZNODE_CLEAR: ZnodeClearMessages = ZnodeClearMessages {
    children_left: |n| message!("{} left.", "还剩 {}。", count::children(n)),
    filter: text!("Only children that meet all of these", "仅限满足以下全部条件的子节点"),
    older_than_hint: text!(
        "Such as 12h or 7d. Nothing in it was created or written since.",
        "例如 12h 或 7d。此后其中没有任何新建或写入。"
    ),
    name_pattern_hint: text!(
        "Such as run-*. A question mark stands for one character.",
        "例如 run-*。问号代表一个字符。"
    ),
    keep_newest_hint: text!(
        "This many stay, among those whose names match.",
        "在名称匹配的子节点中保留这么多个。"
    ),
    no_children: text!("It has no children", "没有子节点"),
    no_data: text!("It has no data, nor has any znode below it", "其自身及其下的 znode 都没有数据"),
    hint: text!(
        "Each child goes with everything below it. Ephemeral znodes stay, and so do children \
         created from now on.",
        "子节点连同其下内容一起删除。临时节点和此后新建的子节点会保留。"
    ),
    preview: text!("Preview", "预览"),
    summary,
    samples: text!("The first children to delete", "最先删除的子节点"),
    outdated: text!(
        "The filter has changed. Preview it before you delete.",
        "筛选条件已更改。请先预览再删除。"
    ),
    delete_all: |preview| {
        if preview.is_partial {
            message!("Delete all that match", "删除所有符合条件的子节点")
        } else {
            message!("Delete {}", "删除 {}", count::children(preview.children))
        }
    },
    back: text!("Back to the znode", "返回该 znode"),
};

fn summary(preview: &ClearPreview) -> String {
    let children = count::children(preview.children);
    let znodes = count::znodes(preview.znodes);
    let data = bytes(preview.bytes);
    if preview.is_partial {
        return message!(
            "To delete: at least {children} ({znodes}, {data}). The preview ran out of time, so \
             more may match.",
            "将删除：至少 {children}（{znodes}，{data}）。预览已超时，\
             可能还有更多符合条件的子节点。"
        );
    }
    if preview.children == 0 {
        return message!("Nothing would be deleted.", "不会删除任何内容。");
    }
    message!(
        "To delete: {children} ({znodes}, {data}). To keep: {}.",
        "将删除：{children}（{znodes}，{data}）。将保留：{} 个。",
        thousands(preview.skipped)
    )
}
