use crate::lists::ListMessages;

pub const LISTS: ListMessages =
