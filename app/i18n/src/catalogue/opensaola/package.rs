use menagerie_model::opensaola::PackageState;

use crate::opensaola::package::PackageMessages;

pub const PACKAGE: PackageMessages = PackageMessages {
    title: text!("OpenSaola packages", "OpenSaola 的软件包"),
    note: text!("templates for ZooKeeper Middlewares", "ZooKeeper 的 Middleware 由它们生成"),
    caption: |cluster| message!("Packages on {cluster}", "{cluster} 上的软件包"),
    package: text!("Package", "软件包"),
    version: text!("Version", "版本"),
    state: text!("State", "状态"),
    used_by: text!("Used by", "使用者"),
    state_label: |state| match state {
        PackageState::Enabled => text!("enabled", "已启用"),
        PackageState::Disabled => text!("not enabled", "未启用"),
        PackageState::Installing => text!("installing", "正在安装"),
        PackageState::Failed => text!("not installed", "无法安装"),
        PackageState::Gone => text!("missing", "已不存在"),
    },
    state_detail: |state| {
        Some(match state {
            PackageState::Enabled => return None,
            PackageState::Disabled => {
                text!(
                    "Not used for new ensembles; those that use it can still be changed.",
                    "不会再用它创建新集群；使用它的集群仍可更改。"
                )
            }
            PackageState::Installing => text!(
                "OpenSaola has not finished installing it. If this persists, check that OpenSaola \
                 is running.",
                "已请求 OpenSaola 安装，尚未应答。若一直如此，说明 OpenSaola 没有运行。"
            ),
            PackageState::Failed => {
                text!(
                    "New ensembles can't be created: the failed installation disabled the previous \
                     package. Heal enables that one again.",
                    "无法创建新集群：安装它时移除了之前使用的软件包。“修复”会启用之前的软件包。"
                )
            }
            PackageState::Gone => text!(
                "After the next restart of OpenSaola, ensembles that use it can't be changed or \
                 deleted. Publish it again.",
                "OpenSaola 重新启动后，其使用者既不能更改也不能删除。请重新发布它。"
            ),
        })
    },
    reinstall_warning: |enabled| {
        message!(
            "At its next restart, OpenSaola installs it again and disables {enabled}. Heal it \
             before then.",
            "OpenSaola 下次启动时会重新安装它，并因此停用 {enabled}。请在此之前修复它。"
        )
    },
    unused: text!("no ensemble", "没有集群"),
    operators: text!("Operators", "平台运行的 Operator"),
    operators_note: text!(
        "MiddlewareOperators, which run the ensembles",
        "MiddlewareOperator：运行由软件包生成的集群"
    ),
    no_operators: text!(
        "No MiddlewareOperator for ZooKeeper. Without one, new ensembles are not started.",
        "这里没有 ZooKeeper 的 MiddlewareOperator；没有它，创建的对象不会运行。"
    ),
    name: text!("Name", "名称"),
    baseline: text!("Baseline", "基线"),
    ready: |ready| if ready { text!("ready", "就绪") } else { text!("not ready", "未就绪") },
    available: text!("Available pods", "可用的 Pod"),
    runtime: text!("OpenSaola diagnosis", "OpenSaola 的诊断"),
    history: text!("OpenSaola actions", "OpenSaola 的动作"),
    history_note: text!(
        "kept for 90 days; OpenSaola itself deletes them after ten minutes",
        "保留 90 天，尽管它在动作结束十分钟后就会清理；人在这里做过的事保留在审计中"
    ),
    collected: text!("deleted since", "此后已被清理"),
    all_actions: text!("All actions", "全部动作"),
    ensemble: text!("Ensemble", "集群"),
    requested_at: text!("Requested", "请求时间"),
    message: text!(
        "Message, which reports the command's exit and not its result",
        "它自己的说法：只说明命令已结束，不说明结果"
    ),
    pending: text!("pending", "尚未处理"),
    operator: |name| message!("MiddlewareOperator {name}", "由 MiddlewareOperator {name} 使用"),
    unreadable: |namespace| {
        message!(
            "Menagerie lacks permission to read Secrets in {namespace}.",
            "Menagerie 不能读取 {namespace} 中的 Secret。"
        )
    },
    unreadable_detail: text!(
        "Package states are inferred from baselines, and installation errors are unknown. See \
         deploy/kubernetes/packages.yaml.",
        "状态根据基线推测，安装失败的原因未知。所缺的权限在 deploy/kubernetes/packages.yaml 中。"
    ),
    none: text!("No ZooKeeper package is published.", "这里没有发布 ZooKeeper 软件包。"),
    none_enabled: text!(
        "Enable one. If an installation failed, heal that package.",
        "请启用一个。若有软件包无法安装，请修复它：安装它时移除了之前使用的软件包。"
    ),
    no_platform: text!("OpenSaola is not installed", "没有 Kubernetes 集群安装 OpenSaola"),
    no_platform_detail: text!(
        "Its packages appear here once it is installed on a cluster. Other ensembles don't need \
         it.",
        "一旦有 Kubernetes 集群提供其类型，其软件包就显示在这里。其他种类的集群不需要它。"
    ),
};
