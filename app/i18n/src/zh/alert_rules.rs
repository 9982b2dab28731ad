use crate::alert_rules::RuleMessages;

pub const ALERT_RULES: RuleMessages = RuleMessages {
    groups: ["可用性", "负载与资源", "预测", "Menagerie 及其连接"],
    filter: "规则、级别或状态",
    changed: "已修改",
    off: "已关闭",
    in_effect: "查看规则的范围",
    show: "查看",
};
