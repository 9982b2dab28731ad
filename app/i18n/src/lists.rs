//! Messages of filtered lists and name pickers.

pub struct ListMessages {
    pub choose: &'static str,
    pub insert: &'static str,
    pub no_match: &'static str,
}
