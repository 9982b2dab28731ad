use crate::{alerts::rules::GroupTitles, alerts::rules::RuleMessages};

pub const ALERT_RULES: RuleMessages = RuleMessages {
    groups: GroupTitles {
        availability: text!("Availability", "可用性"),
        load: text!("Load and resources", "负载与资源"),
        forecasts: text!("Forecasts", "预测"),
        menagerie: text!("Menagerie and its connections", "Menagerie 及其连接"),
    },
    filter: text!("Rule, severity or state", "规则、级别或状态"),
    changed: text!("Changed", "已修改"),
    off: text!("Off", "已关闭"),
    in_effect: text!("Rules in effect for", "查看规则的范围"),
    show: text!("Show", "查看"),
};
