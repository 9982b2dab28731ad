use menagerie_model::{Permission, access::Role};
use menagerie_routes::PageKind;
use menagerie_view::fleet::installation::{SettingsSection, SetupStep};

use super::{
    SPACE, access::ACCESS, clusters::no_access::no_access, fleet::objects::OBJECTS, permissions,
    time::TIME,
};
use crate::{
    Explained,
    shell::{ClusterStatus, ShellMessages, Unavailable, is_current},
};

pub const SHELL: ShellMessages = ShellMessages {
    product: text!("Menagerie", "Menagerie"),
    punctuation: super::PUNCTUATION,
    title: |page| message!("{page} · Menagerie", "{page} · Menagerie"),
    skip: text!("Skip to content", "跳到正文"),
    main: text!("Main", "主导航"),
    clusters: text!("Clusters", "Kubernetes 集群"),
    profile: text!("You", "你"),
    menu: text!("Menu", "菜单"),
    breadcrumbs: text!("Breadcrumb", "当前位置"),
    fleet: text!("Fleet", "集群总览"),
    problems: text!("Problems", "问题"),
    firing: text!("Firing alerts", "正在告警"),
    objects: OBJECTS.open,
    password: ACCESS.profile_page.password,
    changes: text!("Changes", "变更"),
    waiting: text!("Waiting for you", "等待你处理"),
    requests: text!("Requests", "申请"),
    operations: text!("Operations", "操作"),
    teams: text!("Teams", "团队"),
    settings: text!("Settings", "设置"),
    settings_section: |section| match section {
        SettingsSection::Addresses => text!("Addresses", "地址"),
        SettingsSection::Clusters => text!("Clusters", "Kubernetes 集群"),
        SettingsSection::Teams => text!("Teams", "团队"),
        SettingsSection::Accounts | SettingsSection::OwnAccess => text!("Access", "访问权限"),
        SettingsSection::Receivers => text!("Receivers", "接收方"),
        SettingsSection::Packages => text!("Packages", "软件包"),
    },
    checklist: text!("Finish the setup", "完成初始设置"),
    setup_step: |step| match step {
        SetupStep::Cluster => Explained {
            title: text!("Connect a cluster", "接入 Kubernetes 集群"),
            detail: text!(
                "Menagerie finds the ensembles that run there.",
                "Menagerie 会找到其中运行的集群。"
            ),
        },
        SetupStep::Ensemble => Explained {
            title: text!("Create or adopt an ensemble", "创建或接管集群"),
            detail: text!("Existing ones appear in the fleet.", "已有的集群会显示在集群总览中。"),
        },
        SetupStep::Backups => Explained {
            title: text!("Turn on backups", "开启备份"),
            detail: text!("They need a folder or a bucket.", "备份需要一个目录或存储桶。"),
        },
        SetupStep::Receiver => Explained {
            title: text!("Add a receiver", "添加接收方"),
            detail: text!(
                "Without one, alerts show only in the console.",
                "没有接收方时，告警只显示在控制台中。"
            ),
        },
    },
    step_done: text!("(done)", "（已完成）"),
    packages: text!("Packages", "软件包"),
    audit: text!("Audit", "审计"),
    access: text!("Access", "访问权限"),
    help: text!("Help", "帮助"),
    help_contents: text!("Contents", "目录"),
    help_untranslated: text!("This page is available only in English.", "此页面只有英文版。"),
    runbook: text!("Runbook", "处置手册"),
    create: text!("Create ensemble", "创建集群"),
    znodes: text!("Znodes", "Znode 浏览"),
    restart: text!("Restart", "重启"),
    upgrade: text!("Upgrade", "升级"),
    scale: text!("Scale", "扩缩容"),
    delete: text!("Delete", "删除"),
    configure: text!("Configure", "修改配置"),
    pod_template: text!("Pod template", "修改 Pod 模板"),
    sign_out: text!("Sign out", "退出"),
    role: |role| match role {
        Role::Viewer => text!("viewer", "查看者"),
        Role::Operator => text!("operator", "操作员"),
        Role::Admin => text!("administrator", "管理员"),
        Role::Approver => text!("approver", "审批人"),
        Role::Auditor => text!("auditor", "审计员"),
        Role::Editor => text!("editor", "数据编辑员"),
    },
    no_role: text!("no role", "没有角色"),
    more_roles: |n| format!("+{n}"),
    cluster: |cluster, now| {
        Some(match ClusterStatus::choose(cluster) {
            ClusterStatus::NoAccess { since, reason } => {
                message!(
                    "no access since {}: {}",
                    "自 {} 起无法访问：{}",
                    (TIME.timestamp)(since, now),
                    no_access(reason)
                )
            }
            ClusterStatus::Unreachable { since } => message!(
                "has not answered since {}",
                "自 {} 起没有应答",
                (TIME.timestamp)(since, now)
            ),
            ClusterStatus::Loading => message!("loading", "正在首次读取"),
            ClusterStatus::MissingPermissions => {
                message!(
                    "missing permissions: {}",
                    "无法完整读取，没有权限：{}",
                    permissions(&cluster.forbidden)
                )
            }
            ClusterStatus::Ready => return None,
        })
    },
    forbidden: |cluster, missing| {
        message!(
            "Menagerie lacks permission to {} on {cluster}.",
            "Menagerie 在 {cluster} 上没有权限：{}。",
            permissions(missing)
        )
    },
    forbidden_detail: |missing| {
        missing.iter().filter_map(permission_impact).collect::<Vec<_>>().join(SPACE)
    },
    read_only: text!("Read-only.", "仅可读取。"),
    read_only_detail: text!(
        "The database does not respond. Actions are disabled, because they can't be recorded.",
        "数据库没有应答。由于无法记录，操作已关闭。读取不受影响。"
    ),
    unreadable_rows: text!("Some stored rows can't be read.", "部分已存储的记录无法读取。"),
    unreadable_rows_detail: |tables| {
        message!(
            "Unreadable rows by table: {tables}. They are damaged. \
             Lists may be incomplete; the log names each row.",
            "各表中无法读取的行数：{tables}。它们已损坏。列表可能不完整；\
             日志中列出了每一行。"
        )
    },
    language: text!("Language", "语言"),
    theme: text!("Theme", "主题"),
    theme_system: text!("System", "跟随系统"),
    theme_light: text!("Light", "浅色"),
    theme_dark: text!("Dark", "深色"),
    live: text!("Live", "实时"),
    live_ago: |span| {
        if is_current(span) {
            message!("now", "刚刚")
        } else {
            message!("{} ago", "{}前", (TIME.span)(span))
        }
    },
    live_at: |at| message!("Last update {}", "最近消息 {}", at.format_utc()),
    reconnecting: text!("Reconnecting", "正在重连"),
    stale: |since, now| {
        message!(
            "No live updates since {}.",
            "自 {} 起没有实时更新。",
            (TIME.timestamp)(since, now)
        )
    },
    stale_detail: text!(
        "The health shown may be outdated. Reconnecting…",
        "在 Menagerie 恢复应答之前，此页的所有健康状态都是未知的。它会不断重试。"
    ),
    gone: text!(
        "This item no longer exists. You see its last state.",
        "此页所示的内容已不存在。你看到的是它最后的状态。"
    ),
    shortcuts: text!("Keys", "快捷键"),
    all_shortcuts: text!("all keys", "全部快捷键"),
    disable_shortcuts: text!("Turn off single-key shortcuts", "单键不起作用"),
    close: text!("Close", "关闭"),
    more: text!("More", "更多"),
    shortcut_list: &[
        (&["j"], text!("next row", "下一行")),
        (&["k"], text!("previous row", "上一行")),
        (&[text!("Enter", "Enter")], text!("open the row", "打开该行")),
        (&["/"], text!("search this page", "在此页搜索")),
        (&[text!("Ctrl", "Ctrl"), "K"], text!("search everything", "搜索全部内容")),
        (&["g", "f"], text!("go to the fleet", "前往集群总览")),
        (&["g", "i"], text!("go to problems", "前往问题")),
        (&["g", "o"], text!("go to changes", "前往变更")),
        (&["g", "a"], text!("go to the audit", "前往审计")),
        (&["g", "s"], text!("go to the settings", "前往设置")),
        (&["g", "h"], text!("go to the manual", "前往使用手册")),
        (&["r"], text!("restart this ensemble", "计划重启此集群")),
        (&["s"], text!("scale this ensemble", "计划扩缩容此集群")),
        (&["u"], text!("upgrade this ensemble", "计划变更此集群的版本")),
        (&["b"], text!("browse the znodes of this ensemble", "浏览此集群的 znode")),
        (&["t"], text!("go to the znode tree", "转到 znode 树")),
        (
            &["e"],
            text!(
                "edit the znode, or open the operation's ensemble",
                "编辑 znode，或打开操作所属的集群"
            ),
        ),
        (&["p"], text!("pause an operation after its step", "在本步骤后暂停操作")),
        (&["c"], text!("continue a paused operation", "继续已暂停的操作")),
        (&["?"], text!("this list", "本列表")),
        (
            &[text!("Esc", "Esc")],
            text!(
                "leave a menu, field or plan without changes",
                "离开菜单、输入框或计划；不写入任何内容"
            ),
        ),
    ],
    footer_shortcuts: |kind| match kind {
        PageKind::List => &[
            (&["j", "k"], text!("move", "移动")),
            (&[text!("Enter", "Enter")], text!("open", "打开")),
            (&["/"], text!("search", "搜索")),
            (&["g", "f"], text!("fleet", "总览")),
            (&["g", "o"], text!("changes", "变更")),
        ],
        PageKind::Ensemble => &[
            (&["r"], text!("restart", "重启")),
            (&["s"], text!("scale", "扩缩容")),
            (&["u"], text!("upgrade", "升级")),
            (&["b"], text!("znodes", "浏览 znode")),
            (&["g", "f"], text!("fleet", "总览")),
        ],
        PageKind::Operation => &[
            (&["e"], text!("ensemble", "集群")),
            (&["p"], text!("pause", "暂停")),
            (&["c"], text!("continue", "继续")),
            (&["g", "o"], text!("changes", "变更")),
        ],
        PageKind::Plan => &[
            (&[text!("Esc", "Esc")], text!("leave", "离开")),
            (&["g", "f"], text!("fleet", "总览")),
        ],
        PageKind::Znodes => &[
            (&["t"], text!("tree", "树")),
            (&["e"], text!("edit", "编辑")),
            (&["g", "f"], text!("fleet", "总览")),
            (&["g", "o"], text!("changes", "变更")),
        ],
        PageKind::Other => {
            &[(&["g", "f"], text!("fleet", "总览")), (&["g", "o"], text!("changes", "变更"))]
        }
    },
    copy: text!("Copy", "复制"),
    copied: text!("Copied", "已复制"),
    unknown: text!("unknown", "未知"),
    not_found: text!("Page not found", "没有这个页面"),
    not_found_detail: text!(
        "Check the address; the item may have been deleted.",
        "地址可能输入有误，或所指的内容已消失。"
    ),
    working: text!("Working…", "处理中…"),
    not_loaded: text!("This page couldn't be loaded.", "无法加载此页面。"),
    not_loaded_detail: text!(
        "Menagerie does not respond, or it was upgraded after you opened this page.",
        "Menagerie 没有应答，或者在你打开页面之后已经升级。"
    ),
    retry: text!("Try again", "重试"),
    to_fleet: text!("To the fleet", "前往集群总览"),
};

fn permission_impact(missing: &Permission) -> Option<&'static str> {
    Some(match Unavailable::without(missing) {
        Unavailable::Ensembles => {
            text!("Ensembles there can't be found.", "在那里找不到任何集群。")
        }
        Unavailable::Pods => {
            text!("Pods and their addresses are unknown.", "成员的 Pod 和地址未知。")
        }
        Unavailable::ClientAddresses => text!("Client addresses are unknown.", "客户端地址未知。"),
        Unavailable::Volumes => text!("Volumes are unknown.", "卷的情况未知。"),
        Unavailable::Events => {
            text!("Kubernetes events are not shown.", "不显示 Kubernetes 事件。")
        }
        Unavailable::Namespaces => {
            text!("The create form can't list namespaces.", "创建时不列出命名空间。")
        }
        Unavailable::StorageClasses => {
            text!("The create form can't list storage classes.", "创建时不列出存储类。")
        }
        Unavailable::NodeFit => text!(
            "Plans can't check whether pods fit on a node.",
            "Pod 在等待节点之前，不知道是否有节点能接纳。"
        ),
        Unavailable::ManualEndpoints => {
            text!("Some client addresses are unknown.", "手工端点后面的客户端地址未知。")
        }
        Unavailable::OpenSaola => text!(
            "OpenSaola can't be offered for new ensembles.",
            "不知道 OpenSaola 能否创建集群。"
        ),
        Unavailable::DisruptionBudgets => text!(
            "Conflicting disruption budgets are noticed late.",
            "与新集群冲突的中断预算会较晚发现。"
        ),
        Unavailable::PortForward => {
            text!("Members without a direct route can't be polled.", "没有路由可达的成员无法询问。")
        }
        Unavailable::Other => return None,
    })
}
