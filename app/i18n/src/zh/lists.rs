use crate::lists::ListMessages;

pub const LISTS: ListMessages =
    ListMessages { choose: "从列表中选择", insert: "插入", no_match: "没有符合筛选条件的内容。" };
