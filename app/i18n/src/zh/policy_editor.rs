//! Chinese messages of the pages that list, show and edit policies.

use menagerie_model::self_service::policy::PolicyField;

use crate::policy_editor::PolicyEditorMessages;

pub const POLICY_EDITOR: PolicyEditorMessages = PolicyEditorMessages {
    title: "策略",
    intro: "覆盖某个集群的所有策略同时生效，以最严格者为准。管理员同样受策略约束。",
    empty: ["没有策略", "目前仅由角色决定谁能变更集群。策略可以增加上限、审批和维护窗口。"],
    add: "添加策略",
    edit: "编辑策略",
    restrictions: "限制",
    changed: "最近修改",
    first_page: "第一页",
    policy_of: |scope| format!("{scope} 的策略"),
    unreadable: "当前版本无法读取该策略，其范围内的变更将被拒绝。请升级 Menagerie，或用“menagerie policies delete”删除它。",
    no_policy: ["此范围没有自己的策略", "角色和更大范围的策略仍然生效。"],
    also_applies: "同样生效",
    unrestricted: "没有限制",
    read_only: "更大范围的管理员可以修改此策略。",
    delete: "删除策略",
    delete_hint: "其上限、审批、窗口和冻结期立即失效。集群、角色和更大范围的策略保持不变。",
    team: "团队与范围",
    sizes: "规格与版本",
    ceilings: ["上限", "针对整个范围；留空表示不限"],
    rules: ["操作", "若重启需要审批，则修改配置、升级和停止也需要审批"],
    times: ["窗口与冻结期", "修复、替换和启动从不等待。Helm、Kubernetes operator 和节点排空不受这些时间限制。"],
    pods: ["允许的 Pod 设置", "每行一项：key、key=value 或 prefix*。留空表示全部允许，“-”表示全部禁止。"],
    scope_hint: "通常为 cluster/namespace，其中可以还没有集群。",
    hint,
    review: "预览",
    review_title: "将发生的变化",
    columns: ["设置", "之前", "之后"],
    overruled: |rule| format!("更大范围的策略更严格：{rule}"),
    unlisted_version: "运行的版本不在列表中。",
    unchanged: "已保存的策略与这些设置相同。",
    conflict: ["已保存的策略与你开始时看到的不同。", "未做任何更改。本页基于最新的策略，请核对后再继续。"],
    reason_hint: "可选，将记入审计。",
    save: "保存策略",
    back: "返回表单",
};

const fn hint(field: PolicyField) -> &'static str {
    match field {
        PolicyField::Team => "例如：结算团队。",
        PolicyField::Contact => "变更被规则拦下时显示，例如 #platform。",
        PolicyField::Presets => "选中任意一项后，其他预设将被拒绝，自定义规格至少需要审批。",
        PolicyField::Versions => "例如 3.9, 3.8.4。留空表示全部允许。",
        PolicyField::MaxEnsembles | PolicyField::MaxMembers => "已停止的也计入。",
        PolicyField::MaxCpu => "例如 12 或 1500m。",
        PolicyField::MaxMemory => "例如 32Gi。",
        PolicyField::MaxStorage => "例如 500Gi。保留的卷也计入。",
        PolicyField::TimeZone => "例如 Asia/Shanghai。留空表示 UTC。",
        PolicyField::Windows => "每行一个，例如 Mon-Thu 22:00-02:00。留空表示任何时间。",
        PolicyField::Freezes => "每行一个，例如 2027-10-01..2027-10-07 国庆。",
        PolicyField::ServiceAccounts | PolicyField::PriorityClasses => "直接填写名称。只有策略中列出的才能使用。",
        PolicyField::PodDefaults => "用于新集群，例如 cpuLimit=2、imagePullSecrets=registry 或 readOnlyRoot=on。",
        PolicyField::Tolerations | PolicyField::NodeSelectors | PolicyField::Labels | PolicyField::Annotations | PolicyField::Rules => "",
    }
}
