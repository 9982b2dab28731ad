use menagerie_model::opensaola::{PackageAction, PackageBlocker, PackageState, PackageWrite};

use super::{
    super::publish::{PackageActionMessages, PublishMessages},
    package_error::describe,
};
use crate::number::{bytes, thousands};

pub const PUBLISH: PublishMessages = PublishMessages {
    link: "发布软件包",
    title: |cluster| format!("在 {cluster} 上发布软件包"),
    note: |namespace| format!("作为 {namespace} 中的 Secret，由 OpenSaola 自行安装"),
    file: "软件包归档",
    file_hint: |max| format!("tar，可不压缩，或用 gzip、zstd 压缩，最大 {}。", bytes(max as u64)),
    submit: "检查",
    result: "检查结果",
    valid: |check| format!("{} 可以发布。", check.name),
    valid_detail: "每个文件都已读取，用到的名称都存在，模板都已闭合。",
    invalid: |errors| format!("没有发布：发现 {}。", super::count(errors as u64, "处错误")),
    invalid_detail: "OpenSaola 自己要先移除正在使用的软件包，然后才读取新的。",
    errors: "错误",
    file_column: "文件",
    error_column: "错在哪里",
    archive: "归档本身",
    describe_error: describe,
    name: "名称",
    versions: "ZooKeeper 版本",
    size: "大小",
    size_text: |files, packed| format!("{} 个文件，Secret 中 {}", thousands(files as u64), bytes(packed as u64)),
    contents: "包含",
    definitions: "定义（CRD）",
    definitions_detail: "它的 MiddlewareOperator 会用这些定义覆盖 Kubernetes 集群中已有的定义，即使另一个 Operator 需要自己的定义。",
    replaces: "替换",
    replaces_nothing: "无：没有启用的软件包",
    replaces_detail: |ensembles| match ensembles {
        0 => "它会先被移除。没有集群使用它。".into(),
        ensembles => format!("它会先被移除。{}使用它，之后仍可通过它更改。", super::count(ensembles as u64, "个集群")),
    },
    missing_baselines: |baselines| format!("新软件包没有 {}：无法再用它们创建新集群。", super::list(baselines)),
    confirm: "发布",
    publish: "发布",
    action: ACTION,
    update: super::package_update::UPDATE,
};

const ACTION: PackageActionMessages = PackageActionMessages {
    label,
    title: |action, package| format!("{} {package}", label(action)),
    detail: |action| match action {
        PackageAction::Enable => "新集群将由它生成。OpenSaola 会先移除现在启用的软件包。",
        PackageAction::Disable => "OpenSaola 会移除它的基线、动作和配置。其 Secret 保留，可以再次启用。",
        PackageAction::Remove => "其 Secret 及它带来的一切都会被删除。要再使用它，须重新发布。",
        PackageAction::Heal => "它无法安装。它将被移除；仍有使用者时只会停用。如果现在没有启用的软件包，会重新启用之前的那个。",
    },
    writes: "将按此顺序写入",
    write: |write| match write {
        PackageWrite::Annotate { secret, annotation } => format!("Secret {secret}：注解 {annotation}"),
        PackageWrite::CancelInstall { secret } => format!("Secret {secret}：去掉注解 middleware.cn/install，不再重试安装"),
        PackageWrite::Delete { secret } => format!("Secret {secret}：删除"),
    },
    replaces: |package| format!("{package} 现在是启用的，之后将不再启用。"),
    blocked: "现在不能这样做。",
    blocker,
    reason: "原因",
    reason_hint: "将记入审计日志。",
    confirm_name: |package| format!("输入“{package}”以确认"),
    confirm_name_hint: "软件包的名称，含版本。",
    back: "返回软件包",
    actions: "操作",
    done: |action, package| match (action, PackageAction::from_key(action)) {
        (_, Some(PackageAction::Enable)) => format!("{package} 已启用。"),
        (_, Some(PackageAction::Disable)) => format!("{package} 已不再启用。"),
        (_, Some(PackageAction::Remove)) => format!("{package} 已移除。"),
        (_, Some(PackageAction::Heal)) => format!("{package} 已处理，现在有可用的软件包处于启用状态。"),
        _ => format!("{package} 已发布并启用。"),
    },
    done_detail: "审计中有记录。",
    waiting: |package| format!("{package}：已写入，OpenSaola 在 30 秒内没有应答。"),
    waiting_advice: "它可能没有运行。一旦应答，下面的状态就会更新。",
};

const fn label(action: PackageAction) -> &'static str {
    match action {
        PackageAction::Enable => "启用",
        PackageAction::Disable => "停用",
        PackageAction::Remove => "移除",
        PackageAction::Heal => "修复",
    }
}

pub fn blocker(blocker: &PackageBlocker) -> String {
    match blocker {
        PackageBlocker::State { state: PackageState::Enabled } => "它已经启用。".into(),
        PackageBlocker::State { state: PackageState::Disabled } => "它没有启用，也没有问题。".into(),
        PackageBlocker::State { state: PackageState::Installing } => "OpenSaola 还没有处理完它。".into(),
        PackageBlocker::State { state: PackageState::Failed } => "它无法安装。请修复或移除它。".into(),
        PackageBlocker::State { state: PackageState::Gone } => "它不存在。".into(),
        PackageBlocker::Used { by } => {
            format!("{} 正在使用它。没有它，OpenSaola 重新启动后它们既不能更改也不能删除。", super::list(by))
        }
        PackageBlocker::NothingEnabled => "此 Kubernetes 集群没有启用的软件包。".into(),
        PackageBlocker::SamePackage => "它已经使用已启用的软件包。".into(),
        PackageBlocker::Pending { version } => format!("已请求版本 {version}，但没有被接受。请先撤回。"),
        PackageBlocker::NothingPending => "没有请求过其他软件包，无需撤回。".into(),
        PackageBlocker::NotOpenSaola => "此集群不由 OpenSaola 运行，没有软件包。".into(),
        PackageBlocker::NoFallback => "没有其他软件包可以代替它。请先发布一个好的，再移除它。".into(),
    }
}
