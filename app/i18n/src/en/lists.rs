use crate::lists::ListMessages;

pub const LISTS: ListMessages = ListMessages { choose: "Choose from the list", insert: "Insert", no_match: "Nothing matches this filter." };
