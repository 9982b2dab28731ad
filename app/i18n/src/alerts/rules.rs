//! Messages of the table of alert rules.

pub struct RuleMessages {
    /// The headings: availability, load, forecasts, Menagerie itself.
    pub groups: [&'static str; 4],
    pub filter: &'static str,
    pub changed: &'static str,
    pub off: &'static str,
    pub in_effect: &'static str,
    pub show: &'static str,
}
