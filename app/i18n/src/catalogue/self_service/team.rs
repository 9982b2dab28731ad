use menagerie_model::self_service::capacity::Resource;

use crate::self_service::team::TeamMessages;

pub const TEAM: TeamMessages = TeamMessages {
    note: text!("use against ceilings", "用量与上限"),
    team: text!("Team", "团队"),
    search: text!("Name or scope", "名称或范围"),
    find: text!("Find", "查找"),
    export: text!("Export CSV", "导出 CSV"),
    onboard: text!("Onboard a team", "接入团队"),
    policy: text!("Policy", "策略"),
    policies: text!("Policies", "全部策略"),
    empty: text!("No teams yet", "还没有团队"),
    empty_detail: text!(
        "A team is a scope with a policy. It is listed for users with a role on its whole scope.",
        "团队是设有策略的范围。在整个范围内拥有角色的用户才能看到它。"
    ),
    no_match: text!("No such team", "没有这样的团队"),
    all_teams: text!("All teams", "全部团队"),
    nested: text!(
        "A wider scope includes the use of the teams within it.",
        "较大范围的用量包含其中各团队的用量。"
    ),
    contact: |contact| {
        message!("For higher ceilings, ask {contact}.", "如需提高上限，请联系 {contact}。")
    },
    usage: text!("Use", "用量"),
    usage_note: text!(
        "includes approved changes, stopped ensembles and kept volumes",
        "包括已批准的变更、已停止的集群和保留的卷"
    ),
    resource: |resource| match resource {
        Resource::Ensembles => text!("Ensembles", "集群"),
        Resource::Members => text!("Members", "成员"),
        Resource::Cpu => text!("CPU", "处理器（CPU）"),
        Resource::Memory => text!("Memory", "内存"),
        Resource::Storage => text!("Storage", "存储"),
    },
    of_ceiling: |limit| message!("of {limit}", "/ 上限 {limit}"),
    reserved_amount: |amount| message!("includes {amount} reserved", "其中预留 {amount}"),
    no_ceiling: text!("no ceiling", "无上限"),
    over_ceiling: text!("Over the ceiling", "超出上限"),
    stale: text!("Last known use", "最近已知的用量"),
    stale_detail: text!(
        "A cluster of this scope is unreachable or still loading. Growth under a ceiling is \
         blocked until it responds.",
        "此范围内有 Kubernetes 集群无法访问或仍在加载。在其恢复之前，受上限约束的资源无法增加。"
    ),
    no_receiver: text!("No receiver for requests.", "申请通知没有接收方。"),
    no_receiver_detail: text!(
        "To notify approvers of requests and emergency overrides, a receiver with that topic must \
         cover the whole scope.",
        "要将申请和紧急放行通知审批人，需要一个订阅该主题且覆盖整个范围的接收方。"
    ),
    reserved: text!("Reserved", "已预留"),
    kept_volumes: text!("Kept volumes", "保留的卷"),
    no_ensembles: text!("This team has no ensembles yet.", "此团队还没有集群。"),
    open_requests: text!("Open requests", "未结束的申请"),
    all_requests: text!("All requests", "全部申请"),
    more_requests: text!("Older open requests", "更早的未结束申请"),
    no_requests: text!("No request is waiting.", "没有等待中的申请。"),
};
