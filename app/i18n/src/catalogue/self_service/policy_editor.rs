//! Messages of the pages that list, show and edit policies.

use menagerie_model::self_service::policy::PolicyField;

use crate::{
    Explained, self_service::policy_editor::ComparisonColumns,
    self_service::policy_editor::PolicyEditorMessages,
};

pub const POLICY_EDITOR: PolicyEditorMessages = PolicyEditorMessages {
    title: text!("Policies", "策略"),
    intro: text!(
        "Every policy that covers an ensemble applies, and the strictest wins. Policies also bind \
         administrators.",
        "覆盖某个集群的所有策略同时生效，以最严格者为准。管理员同样受策略约束。"
    ),
    empty: Explained {
        title: text!("No policies", "没有策略"),
        detail: text!(
            "Roles alone decide who can change an ensemble. A policy adds ceilings, approvals and \
             maintenance windows.",
            "目前仅由角色决定谁能变更集群。策略可以增加上限、审批和维护窗口。"
        ),
    },
    add: text!("Add a policy", "添加策略"),
    edit: text!("Edit policy", "编辑策略"),
    restrictions: text!("Restrictions", "限制"),
    changed: text!("Changed", "最近修改"),
    first_page: text!("First page", "第一页"),
    policy_of: |scope| message!("Policy of {scope}", "{scope} 的策略"),
    unreadable: text!(
        "Menagerie can't read it, so changes in its scope are refused. Delete it with “menagerie \
         policies delete”.",
        "Menagerie 无法读取该策略，其范围内的变更将被拒绝。请用“menagerie policies delete”删除它。"
    ),
    no_policy: Explained {
        title: text!("This scope has no policy of its own", "此范围没有自己的策略"),
        detail: text!(
            "Roles and the policies of wider scopes still apply.",
            "角色和更大范围的策略仍然生效。"
        ),
    },
    also_applies: text!("also applies", "同样生效"),
    unrestricted: text!("No restrictions", "没有限制"),
    read_only: text!(
        "An administrator of a wider scope can change this policy.",
        "更大范围的管理员可以修改此策略。"
    ),
    delete: text!("Delete policy", "删除策略"),
    delete_hint: text!(
        "Its ceilings, approvals, windows and freezes end at once. Ensembles, roles and wider \
         policies stay.",
        "其上限、审批、窗口和冻结期立即失效。集群、角色和更大范围的策略保持不变。"
    ),
    team: text!("Team and scope", "团队与范围"),
    sizes: text!("Sizes and versions", "规格与版本"),
    data: text!("Data", "数据"),
    ceilings: Explained {
        title: text!("Ceilings", "上限"),
        detail: text!("for the whole scope; empty means no limit", "针对整个范围；留空表示不限"),
    },
    rules: Explained {
        title: text!("Actions", "操作"),
        detail: text!(
            "configuring, upgrading and stopping also need approval if restarting does",
            "若重启需要审批，则修改配置、升级和停止也需要审批"
        ),
    },
    times: Explained {
        title: text!("Windows and freezes", "窗口与冻结期"),
        detail: text!(
            "Repair, replace and start never wait. Helm, Kubernetes operators and node drains \
             ignore these times.",
            "修复、替换和启动从不等待。Helm、Kubernetes operator 和节点排空不受这些时间限制。"
        ),
    },
    pods: Explained {
        title: text!("Allowed pod settings", "允许的 Pod 设置"),
        detail: text!(
            "One on each line: key, key=value or prefix*. An empty field allows all, and “-” \
             allows none.",
            "每行一项：key、key=value 或 prefix*。留空表示全部允许，“-”表示全部禁止。"
        ),
    },
    scope_hint: text!(
        "Usually cluster/namespace. It needs no ensemble yet.",
        "通常为 cluster/namespace，其中可以还没有集群。"
    ),
    hint,
    review: text!("Review", "预览"),
    review_title: text!("What would change", "将发生的变化"),
    columns: ComparisonColumns {
        setting: text!("Setting", "设置"),
        before: text!("Before", "之前"),
        after: text!("After", "之后"),
    },
    overruled: |rule| {
        message!("A wider policy is stricter: {rule}", "更大范围的策略更严格：{rule}")
    },
    unlisted_version: text!("runs a version that isn't listed.", "运行的版本不在列表中。"),
    unchanged: text!(
        "The saved policy already has these settings.",
        "已保存的策略与这些设置相同。"
    ),
    conflict: Explained {
        title: text!(
            "The saved policy differs from the one that you started from.",
            "已保存的策略与你开始时看到的不同。"
        ),
        detail: text!(
            "Nothing was changed. This page uses the latest one: check it before you continue.",
            "未做任何更改。本页基于最新的策略，请核对后再继续。"
        ),
    },
    reason_hint: text!("Optional. It is recorded in the audit.", "可选，将记入审计。"),
    save: text!("Save policy", "保存策略"),
    back: text!("Back to the form", "返回表单"),
};

const fn hint(field: PolicyField) -> Option<&'static str> {
    Some(match field {
        PolicyField::Team => text!("Such as Checkout.", "例如：结算团队。"),
        PolicyField::Contact => text!(
            "Shown when a rule stops a change, such as #platform.",
            "变更被规则拦下时显示，例如 #platform。"
        ),
        PolicyField::Presets => text!(
            "With any selected, other presets are refused and a custom size at least needs \
             approval.",
            "选中任意一项后，其他预设将被拒绝，自定义规格至少需要审批。"
        ),
        PolicyField::Versions => {
            text!("Such as 3.9, 3.8.4. Empty allows all.", "例如 3.9, 3.8.4。留空表示全部允许。")
        }
        PolicyField::MaxEnsembles | PolicyField::MaxMembers => {
            text!("Stopped ones count.", "已停止的也计入。")
        }
        PolicyField::MaxCpu => text!("Such as 12 or 1500m.", "例如 12 或 1500m。"),
        PolicyField::MaxMemory => text!("Such as 32Gi.", "例如 32Gi。"),
        PolicyField::MaxStorage => {
            text!("Such as 500Gi. Kept volumes count.", "例如 500Gi。保留的卷也计入。")
        }
        PolicyField::TimeZone => {
            text!("Such as Europe/Berlin. Empty means UTC.", "例如 Asia/Shanghai。留空表示 UTC。")
        }
        PolicyField::Windows => text!(
            "One on each line, such as Mon-Thu 22:00-02:00. Empty allows any time.",
            "每行一个，例如 Mon-Thu 22:00-02:00。留空表示任何时间。"
        ),
        PolicyField::Freezes => {
            text!(
                "One on each line, such as 2027-12-20..2028-01-03 Holidays.",
                "每行一个，例如 2027-10-01..2027-10-07 国庆。"
            )
        }
        PolicyField::ServiceAccounts | PolicyField::PriorityClasses => {
            text!(
                "Plain names. Only those that a policy lists can be used.",
                "直接填写名称。只有策略中列出的才能使用。"
            )
        }
        PolicyField::Backups => text!(
            "For every ensemble in the scope. Menagerie chooses between exact and portable \
             backups.",
            "适用于范围内的所有集群。Menagerie 会在精确备份与可移植备份之间选择。"
        ),
        PolicyField::ZnodeReasons => text!(
            "It is required unless a policy makes it optional, and none requires it. Requests \
             always need one.",
            "默认必填；只有某个策略设为可选且没有策略设为必填时才可不填。申请始终需要填写原因。"
        ),
        PolicyField::PodDefaults => text!(
            "For new ensembles, such as cpuLimit=2, imagePullSecrets=registry or readOnlyRoot=on.",
            "用于新集群，例如 cpuLimit=2、imagePullSecrets=registry 或 readOnlyRoot=on。"
        ),
        PolicyField::Tolerations
        | PolicyField::NodeSelectors
        | PolicyField::Labels
        | PolicyField::Annotations
        | PolicyField::Rules => {
            return None;
        }
    })
}
