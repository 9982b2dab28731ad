use crate::alert_rules::RuleMessages;

pub const ALERT_RULES: RuleMessages = RuleMessages {
    groups: ["Availability", "Load and resources", "Forecasts", "Menagerie and its connections"],
    filter: "Rule, severity or state",
    changed: "Changed",
    off: "Off",
    in_effect: "Rules in effect for",
    show: "Show",
};
