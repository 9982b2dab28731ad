use menagerie_model::opensaola::{PackageAction, PackageBlocker, PackageState, PackageWrite};

use super::package_error::describe;
use crate::{
    number::{bytes, thousands},
    opensaola::publish::{PackageActionMessages, PublishMessages},
};

pub const PUBLISH: PublishMessages = PublishMessages {
    link: text!("Publish a package", "发布软件包"),
    title: |cluster| message!("Publish a package on {cluster}", "在 {cluster} 上发布软件包"),
    note: |namespace| {
        message!(
            "as a Secret in {namespace}, which OpenSaola installs",
            "作为 {namespace} 中的 Secret，由 OpenSaola 自行安装"
        )
    },
    file: text!("Package archive", "软件包归档"),
    file_hint: |max| {
        message!(
            "A tar archive (plain, gzip or zstd) of up to {}.",
            "tar，可不压缩，或用 gzip、zstd 压缩，最大 {}。",
            bytes(max as u64)
        )
    },
    submit: text!("Check", "检查"),
    result: text!("Result", "检查结果"),
    valid: |check| message!("{} can be published.", "{} 可以发布。", check.name),
    valid_detail: text!(
        "All files, references and templates are valid.",
        "每个文件都已读取，用到的名称都存在，模板都已闭合。"
    ),
    invalid: |errors| {
        message!(
            "Not published: {} found.",
            "没有发布：发现 {}。",
            count!(errors as u64, ["error", "errors"], ["处错误"])
        )
    },
    invalid_detail: text!(
        "OpenSaola itself would find them only after disabling the current package.",
        "OpenSaola 自己要先移除正在使用的软件包，然后才读取新的。"
    ),
    errors: text!("Errors", "错误"),
    file_column: text!("File", "文件"),
    error_column: text!("Error", "错在哪里"),
    archive: text!("the archive", "归档本身"),
    describe_error: describe,
    name: text!("Name", "名称"),
    versions: text!("ZooKeeper versions", "ZooKeeper 版本"),
    size: text!("Size", "大小"),
    size_text: |files, packed| {
        message!(
            "{} files, {} in the Secret",
            "{} 个文件，Secret 中 {}",
            thousands(files as u64),
            bytes(packed as u64)
        )
    },
    contents: text!("Contains", "包含"),
    definitions: text!("Definitions", "定义（CRD）"),
    definitions_detail: text!(
        "A MiddlewareOperator from this package replaces the cluster's definitions, even if \
         another operator needs them.",
        "它的 MiddlewareOperator 会用这些定义覆盖 Kubernetes 集群中已有的定义，即使另一个 Operator \
         需要自己的定义。"
    ),
    replaces: text!("Replaces", "替换"),
    replaces_nothing: text!("nothing: no package is enabled", "无：没有启用的软件包"),
    replaces_detail: |ensembles| match ensembles {
        0 => {
            message!("It is disabled first. No ensemble uses it.", "它会先被移除。没有集群使用它。")
        }
        ensembles => {
            message!(
                "It is disabled first. {} it and can still be changed.",
                "它会先被移除。{}使用它，之后仍可通过它更改。",
                count!(ensembles as u64, ["ensemble uses", "ensembles use"], ["个集群"])
            )
        }
    },
    missing_baselines: |baselines| {
        message!(
            "The new one has no {}: new ensembles can't be created from them.",
            "新软件包没有 {}：无法再用它们创建新集群。",
            super::super::list(baselines)
        )
    },
    confirm: text!("Publish", "发布"),
    publish: text!("Publish", "发布"),
    action: ACTION,
    update: super::package_update::UPDATE,
};

const ACTION: PackageActionMessages = PackageActionMessages {
    label,
    title: |action, package| format!("{} {package}", label(action)),
    detail: |action| match action {
        PackageAction::Enable => text!(
            "Used for new ensembles. OpenSaola disables the current package first.",
            "新集群将由它生成。OpenSaola 会先移除现在启用的软件包。"
        ),
        PackageAction::Disable => {
            text!(
                "OpenSaola removes its baselines, actions and configurations. Its Secret is kept, \
                 so it can be enabled again.",
                "OpenSaola 会移除它的基线、动作和配置。其 Secret 保留，可以再次启用。"
            )
        }
        PackageAction::Remove => text!(
            "Deletes its Secret and everything installed from it. To restore it, publish it again.",
            "其 Secret 及它带来的一切都会被删除。要再使用它，须重新发布。"
        ),
        PackageAction::Heal => {
            text!(
                "The installation failed. The package is removed, or disabled if it is still in \
                 use. If no package is enabled now, the previous one is enabled again.",
                "它无法安装。它将被移除；仍有使用者时只会停用。如果现在没有启用的软件包，\
                 会重新启用之前的那个。"
            )
        }
    },
    writes: text!("What will be written, in this order", "将按此顺序写入"),
    write: |write| match write {
        PackageWrite::Annotate { secret, annotation } => {
            message!(
                "Secret {secret}: annotation {annotation}",
                "Secret {secret}：注解 {annotation}"
            )
        }
        PackageWrite::CancelInstall { secret } => {
            message!(
                "Secret {secret}: annotation middleware.cn/install removed, so it is not installed \
                 again",
                "Secret {secret}：去掉注解 middleware.cn/install，不再重试安装"
            )
        }
        PackageWrite::Delete { secret } => {
            message!("Secret {secret}: deleted", "Secret {secret}：删除")
        }
    },
    replaces: |package| {
        message!(
            "{package} is enabled now and will be disabled.",
            "{package} 现在是启用的，之后将不再启用。"
        )
    },
    blocked: text!("Not possible now.", "现在不能这样做。"),
    blocker,
    reason: text!("Reason", "原因"),
    reason_hint: text!("Kept in the audit log.", "将记入审计日志。"),
    confirm_name: |package| message!("Type “{package}” to confirm", "输入“{package}”以确认"),
    confirm_name_hint: text!(
        "The name of the package, with its version.",
        "软件包的名称，含版本。"
    ),
    back: text!("Back to the packages", "返回软件包"),
    actions: text!("Actions", "操作"),
    done: |action, package| match (action, action.parse::<PackageAction>().ok()) {
        (_, Some(PackageAction::Enable)) => message!("{package} is enabled.", "{package} 已启用。"),
        (_, Some(PackageAction::Disable)) => {
            message!("{package} is disabled.", "{package} 已不再启用。")
        }
        (_, Some(PackageAction::Remove)) => message!("{package} is removed.", "{package} 已移除。"),
        (_, Some(PackageAction::Heal)) => {
            message!(
                "{package} is healed: a working package is enabled.",
                "{package} 已处理，现在有可用的软件包处于启用状态。"
            )
        }
        _ => message!("{package} is published and enabled.", "{package} 已发布并启用。"),
    },
    done_detail: text!("Recorded in the audit log.", "审计中有记录。"),
    waiting: |package| {
        message!(
            "{package} was written, but OpenSaola has not responded within 30 s.",
            "{package}：已写入，OpenSaola 在 30 秒内没有应答。"
        )
    },
    waiting_advice: text!(
        "Check that it is running. The state below is updated as soon as it responds.",
        "它可能没有运行。一旦应答，下面的状态就会更新。"
    ),
};

const fn label(action: PackageAction) -> &'static str {
    match action {
        PackageAction::Enable => text!("Enable", "启用"),
        PackageAction::Disable => text!("Disable", "停用"),
        PackageAction::Remove => text!("Remove", "移除"),
        PackageAction::Heal => text!("Heal", "修复"),
    }
}

pub fn blocker(blocker: &PackageBlocker) -> String {
    match blocker {
        PackageBlocker::State { state: PackageState::Enabled } => {
            message!("It is already enabled.", "它已经启用。")
        }
        PackageBlocker::State { state: PackageState::Disabled } => {
            message!("It is disabled and has no errors.", "它没有启用，也没有问题。")
        }
        PackageBlocker::State { state: PackageState::Installing } => {
            message!("OpenSaola has not finished installing it.", "OpenSaola 还没有处理完它。")
        }
        PackageBlocker::State { state: PackageState::Failed } => {
            message!(
                "It could not be installed. Heal or remove it.",
                "它无法安装。请修复或移除它。"
            )
        }
        PackageBlocker::State { state: PackageState::Gone } => {
            message!("It no longer exists.", "它不存在。")
        }
        PackageBlocker::Used { by } => {
            message!(
                "It is used by {}. Without it, they can't be changed or deleted after the next \
                 restart of OpenSaola.",
                "{} 正在使用它。没有它，OpenSaola 重新启动后它们既不能更改也不能删除。",
                super::super::list(by)
            )
        }
        PackageBlocker::NothingEnabled => message!(
            "No package is enabled on this cluster.",
            "此 Kubernetes 集群没有启用的软件包。"
        ),
        PackageBlocker::SamePackage => {
            message!("It already uses the enabled package.", "它已经使用已启用的软件包。")
        }
        PackageBlocker::Pending { version } => message!(
            "OpenSaola has not applied version {version}. Revert that request first.",
            "已请求版本 {version}，但没有被接受。请先撤回。"
        ),
        PackageBlocker::NothingPending => {
            message!("Nothing to revert.", "没有请求过其他软件包，无需撤回。")
        }
        PackageBlocker::NotOpenSaola => {
            message!(
                "This ensemble is not managed by OpenSaola.",
                "此集群不由 OpenSaola 运行，没有软件包。"
            )
        }
        PackageBlocker::NoFallback => message!(
            "There is no other working package. Publish one, then remove this one.",
            "没有其他软件包可以代替它。请先发布一个好的，再移除它。"
        ),
    }
}
