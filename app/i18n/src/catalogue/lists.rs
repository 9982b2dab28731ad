use crate::lists::ListMessages;

pub const LISTS: ListMessages = ListMessages {
    choose: text!("Choose from the list", "从列表中选择"),
    insert: text!("Insert", "插入"),
    no_match: text!("Nothing matches this filter.", "没有符合筛选条件的内容。"),
};
