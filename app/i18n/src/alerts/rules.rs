//! Messages of the table of alert rules.

pub struct RuleMessages {
    pub groups: GroupTitles,
    pub filter: &'static str,
    pub changed: &'static str,
    pub off: &'static str,
    pub in_effect: &'static str,
    pub show: &'static str,
}

pub struct GroupTitles {
    pub availability: &'static str,
    pub load: &'static str,
    pub forecasts: &'static str,
    pub menagerie: &'static str,
}
