use menagerie_model::audit::{AuditAction, AuditResult, ChainStatus};

use crate::{
    audit::{AuditColumnMessages, AuditFilterMessages, AuditMessages},
    number::thousands,
};

pub const AUDIT: AuditMessages = AuditMessages {
    title: text!("Audit", "审计"),
    token: text!("API token", "API 令牌"),
    events: text!("Events", "事件"),
    caption: text!("Audit events, newest first", "审计事件，最新的在前"),
    action: |action| match action {
        AuditAction::SignIn => text!("Sign in", "登录"),
        AuditAction::SignOut => text!("Sign out", "退出"),
        AuditAction::Create => text!("Create", "创建"),
        AuditAction::Scale => text!("Scale", "扩缩容"),
        AuditAction::Stop => text!("Stop", "停止"),
        AuditAction::Repair => text!("Repair", "修复"),
        AuditAction::Replace => text!("Replace member", "替换成员"),
        AuditAction::ExpandVolumes => text!("Expand volumes", "卷扩容"),
        AuditAction::Adopt => text!("Adopt", "接管"),
        AuditAction::UndoAdoption => text!("Undo adoption", "撤销接管"),
        AuditAction::Restore => text!("Restore from an exact backup", "从精确备份恢复"),
        AuditAction::Recover => text!("Recover from a lost quorum", "重建失去法定人数的集群"),
        AuditAction::Security => text!("Change TLS and SASL", "修改 TLS 和 SASL"),
        AuditAction::RenewCertificate => text!("Renew certificate", "续期证书"),
        AuditAction::Start => text!("Start", "启动"),
        AuditAction::Delete => text!("Delete", "删除"),
        AuditAction::Configure => text!("Configure", "修改配置"),
        AuditAction::PodTemplate => text!("Pod template", "修改 Pod 模板"),
        AuditAction::Restart => text!("Restart", "重启"),
        AuditAction::Pause => text!("Pause", "暂停"),
        AuditAction::Continue => text!("Continue", "继续"),
        AuditAction::FileRequest => text!("File request", "提交申请"),
        AuditAction::ApproveRequest => text!("Approve request", "批准申请"),
        AuditAction::DeclineRequest => text!("Decline request", "拒绝申请"),
        AuditAction::WithdrawRequest => text!("Withdraw request", "撤回申请"),
        AuditAction::StartRequest => text!("Start request", "开始执行申请"),
        AuditAction::EndRequest => text!("End request", "结束申请"),
        AuditAction::EmergencyOverride => text!("Emergency override", "紧急放行"),
        AuditAction::Abort => text!("Abort", "中止"),
        AuditAction::AccessDenied => text!("Ask", "访问"),
        AuditAction::AddAccount => text!("Add account", "添加账号"),
        AuditAction::SetEmail => text!("Set e-mail", "设置电子邮件"),
        AuditAction::SetPassword => text!("Set password", "设置密码"),
        AuditAction::DisableAccount => text!("Disable account", "停用账号"),
        AuditAction::EnableAccount => text!("Enable account", "启用账号"),
        AuditAction::BindRole => text!("Grant role", "绑定角色"),
        AuditAction::ExpireRole => text!("Role expired", "角色到期"),
        AuditAction::UnbindRole => text!("Remove role", "解除角色"),
        AuditAction::EndSession => text!("End session", "结束会话"),
        AuditAction::CreateToken => text!("Create token", "创建令牌"),
        AuditAction::RevokeToken => text!("Revoke token", "吊销令牌"),
        AuditAction::AddCredential => text!("Add credential", "添加凭据"),
        AuditAction::SetCluster => text!("Set cluster", "设置 Kubernetes 集群"),
        AuditAction::MoveEnsemble => text!("Move ensemble", "迁移集群"),
        AuditAction::ControlMove => text!("Continue or end a move", "继续或结束迁移"),
        AuditAction::ShareEnsemble => text!("Share ensemble", "共享集群"),
        AuditAction::CreateTenant => text!("Create tenant", "创建租户"),
        AuditAction::ResizeTenant => text!("Change a tenant's quota", "修改租户配额"),
        AuditAction::DeleteTenant => text!("Delete tenant", "删除租户"),
        AuditAction::RefreshTenant => {
            text!("Refresh a tenant's chroot or Secret", "更新租户的 chroot 路径或 Secret")
        }
        AuditAction::SetAddress => text!("Set address", "设置地址"),
        AuditAction::RemoveAddress => text!("Remove address", "移除地址"),
        AuditAction::AllowAddress => text!("Allow address", "允许地址"),
        AuditAction::DisallowAddress => text!("Disallow address", "取消允许地址"),
        AuditAction::RemoveCluster => text!("Remove cluster", "移除 Kubernetes 集群"),
        AuditAction::RemoveCredential => text!("Remove credential", "移除凭据"),
        AuditAction::Upgrade => text!("Upgrade", "升级"),
        AuditAction::PublishPackage => text!("Publish package", "发布软件包"),
        AuditAction::EnablePackage => text!("Enable package", "启用软件包"),
        AuditAction::DisablePackage => text!("Disable package", "停用软件包"),
        AuditAction::RemovePackage => text!("Remove package", "移除软件包"),
        AuditAction::HealPackage => text!("Heal package", "修复软件包"),
        AuditAction::UpdatePackage => text!("Update package", "更换软件包"),
        AuditAction::CancelPackageUpdate => text!("Cancel package update", "撤回更换软件包"),
        AuditAction::CreateOperator => text!("Create operator", "创建 Operator"),
        AuditAction::UpgradeOperator => text!("Upgrade operator", "升级 Operator"),
        AuditAction::RestoreOperator => text!("Restore operator", "恢复 Operator"),
        AuditAction::RemoveOperator => text!("Remove operator", "移除 Operator"),
        AuditAction::RemoveVolumes => text!("Delete volumes", "删除卷"),
        AuditAction::ShowEnsemble => text!("Show as ensemble", "显示为集群"),
        AuditAction::HideEnsemble => text!("Hide ensemble", "隐藏集群"),
        AuditAction::AcceptFinding => text!("Accept finding", "接受问题"),
        AuditAction::ReopenFinding => text!("Reopen finding", "重新打开问题"),
        AuditAction::AcknowledgeAlert => text!("Acknowledge alert", "认领告警"),
        AuditAction::MuteAlerts => text!("Mute alerts", "静默告警"),
        AuditAction::UnmuteAlerts => text!("Unmute alerts", "取消静默"),
        AuditAction::SetThreshold => text!("Set threshold", "设置阈值"),
        AuditAction::SetPolicy => text!("Set policy", "设置策略"),
        AuditAction::RemovePolicy => text!("Remove policy", "移除策略"),
        AuditAction::RemoveThreshold => text!("Remove threshold", "移除阈值"),
        AuditAction::Unreadable => text!("Unreadable action", "无法读取的操作"),
        AuditAction::SaveReceiver => text!("Save receiver", "保存接收方"),
        AuditAction::RemoveReceiver => text!("Remove receiver", "移除接收方"),
        AuditAction::AllowHost => text!("Allow receiver host", "允许接收方主机"),
        AuditAction::RemoveHost => text!("Remove receiver host", "移除接收方主机"),
        AuditAction::TestReceiver => text!("Test receiver", "测试接收方"),
        AuditAction::CreateStatusLink => text!("Create status link", "创建状态页链接"),
        AuditAction::RevokeStatusLink => text!("Revoke status link", "吊销状态页链接"),
        AuditAction::CreateZnode => text!("Create znode", "创建 znode"),
        AuditAction::WriteZnode => text!("Write znode", "写入 znode"),
        AuditAction::DeleteZnode => text!("Delete znode", "删除 znode"),
        AuditAction::SetZnodeAcl => text!("Change znode ACL", "修改 znode 权限"),
        AuditAction::SetZnodeQuota => text!("Change znode quota", "修改 znode 配额"),
        AuditAction::CopyZnode => text!("Copy znode", "复制 znode"),
        AuditAction::MoveZnode => text!("Move znode", "移动 znode"),
        AuditAction::ImportZnodes => text!("Import znodes", "导入 znode"),
        AuditAction::UndoZnodeChange => text!("Undo znode change", "撤销 znode 修改"),
        AuditAction::BackUp => text!("Back up", "备份"),
        AuditAction::RestoreBackup => text!("Restore backup", "恢复备份"),
        AuditAction::SetBackupMode => text!("Set backup mode", "设置备份模式"),
        AuditAction::SetBackupSchedule => text!("Set backup schedule", "设置备份计划"),
        AuditAction::Rehearse => text!("Rehearse a restore", "恢复演练"),
        AuditAction::SetRehearsalSchedule => text!("Set rehearsal schedule", "设置演练计划"),
        AuditAction::TakeSnapshot => text!("Take snapshot", "获取快照"),
        AuditAction::DownloadBackup => text!("Read backup", "读取备份"),
        AuditAction::ScanBackups => text!("Scan backup store", "扫描备份存储"),
        AuditAction::AssignBackups => text!("Assign backups", "分配备份"),
        AuditAction::DeleteBackups => text!("Delete backups", "删除备份"),
        AuditAction::UploadBackup => text!("Upload backup", "上传备份"),
    },
    result: |result| match result {
        AuditResult::Started => text!("Started", "已开始"),
        AuditResult::Done => text!("Done", "完成"),
        AuditResult::Refused => text!("Refused", "被拒绝"),
        AuditResult::Failed => text!("Failed", "失败"),
    },
    utc: text!("times in UTC", "时间为 UTC"),
    filter: AuditFilterMessages {
        user: text!("Person", "人员"),
        ensemble: text!("Ensemble", "集群"),
        action: text!("What", "动作"),
        result: text!("Result", "结果"),
        since: text!("From", "从"),
        until: text!("Until", "到"),
        any: text!("Any", "全部"),
        time_hint: text!("In UTC", "按 UTC"),
        apply: text!("Apply", "筛选"),
        clear: text!("Clear", "清除"),
        days: text!("Days", "日期"),
        today: text!("Today", "今天"),
        yesterday: text!("Yesterday", "昨天"),
        week: text!("Last 7 days", "最近 7 天"),
    },
    column: AuditColumnMessages {
        number: text!("No.", "编号"),
        time: text!("Time", "时间"),
        actor: text!("Who", "谁"),
        action: text!("What", "动作"),
        target: text!("On", "对象"),
        result: text!("Result", "结果"),
        reason: text!("Reason", "原因"),
        from: text!("From", "来自"),
    },
    count: |listed, total| {
        message!(
            "{} of {}",
            "显示 {} 个，共 {}",
            thousands(listed),
            count!(total, ["event", "events"], ["个事件"])
        )
    },
    older: text!("Older", "更早"),
    newest: text!("Newest", "最新"),
    empty: text!("Nothing recorded yet", "还没有记录"),
    empty_detail: text!(
        "Sign-ins, refusals and all changes are recorded here, each before it happens.",
        "登录、拒绝和每次变更都会在执行之前记录在这里。"
    ),
    no_match: text!("No matching events", "没有匹配项"),
    no_match_detail: text!("No event matches all filters.", "没有事件符合所有条件。"),
    before: text!("Before", "之前"),
    after: text!("After", "之后"),
    reason: text!("Reason", "原因"),
    refusal: text!("Why not", "拒绝原因"),
    refusal_text,
    request: text!("Request", "请求"),
    intent: text!("Recorded", "记录于"),
    outcome: text!("Outcome", "结果记录于"),
    no_outcome: text!("not recorded yet", "尚未记录"),
    operation: text!("Operation", "操作"),
    hash: text!("Hash", "哈希"),
    anonymous: text!("not signed in", "无人登录"),
    by_user: |name| message!("All by {name}", "{name} 的全部记录"),
    on_ensemble: text!("All on this ensemble", "此集群的全部记录"),
    close: text!("Close", "关闭"),
    open: |number| message!("Event {number}", "事件 {number}"),
    invalid_filter: |field| {
        message!(
            "The filter “{field}” is invalid and was ignored.",
            "无法理解“{field}”，筛选时已忽略它。"
        )
    },
    no_details: text!("No details are recorded for this kind of event.", "此类事件不保存内容。"),
    numbering_note: text!("Outcomes have numbers of their own", "操作与其结果各占一个编号"),
    export: text!("Export", "导出"),
    csv: text!("CSV", "CSV"),
    json_lines: text!("JSON lines", "JSON Lines"),
    verify: text!("Verify", "校验"),
    chain,
};

fn chain(result: &ChainStatus) -> (String, String) {
    match result {
        ChainStatus::Intact { records, last_hash } => {
            let records = count!(records.unsigned_abs(), ["record", "records"], ["条记录"]);
            (
                message!(
                    "Verified: {records}, none missing or altered.",
                    "校验通过：{records}，无缺失，无篡改。"
                ),
                message!("Last hash: {last_hash}", "最后一条的哈希：{last_hash}"),
            )
        }
        ChainStatus::Broken { number } => (
            message!(
                "Record {} is missing or was altered.",
                "第 {} 条记录缺失或被篡改。",
                thousands(number.unsigned_abs())
            ),
            message!(
                "The records before it are intact. Compare with a backup of the database.",
                "此前的记录完好。请与数据库备份对照。"
            ),
        ),
        ChainStatus::TooLong => (
            message!("The audit is too long to verify here.", "审计记录过多，无法在页面上校验。"),
            message!(
                "Run menagerie audit verify with the configuration of the server.",
                "请使用服务器的配置运行 menagerie audit verify。"
            ),
        ),
    }
}

fn refusal_text(kind: &str) -> String {
    match kind {
        "sign_in_refused" => text!("Wrong name or password.", "用户名与密码不符。"),
        "sign_in_slowed" => text!("Too many attempts.", "尝试次数过多，须等待。"),
        "forbidden" => text!("Missing permission.", "角色不允许。"),
        "invalid" => text!("The form was incomplete.", "表单不完整。"),
        "plan_outdated" => {
            text!("The ensemble had changed since the plan.", "计划之后情况已变化。")
        }
        "busy" => text!("Another operation was running.", "另一个操作正在进行。"),
        "superseded" => {
            text!("Another operation took over its znodes.", "另一个操作接管了它的 znode。")
        }
        "data_refused" => text!("The data could not be changed.", "无法修改数据。"),
        "operation_stopped" => {
            text!("Its operation stopped before its end.", "其操作在结束之前已停止。")
        }
        "operation_unseen" => {
            text!("Its operation could not be followed.", "无法跟踪其操作的进度。")
        }
        "blocked" => text!("A check failed.", "检查未通过。"),
        "not_now" => text!("The operation had already moved on.", "操作已进入下一阶段。"),
        "cluster_silent" => text!("The cluster did not answer.", "Kubernetes 集群没有应答。"),
        "no_ensemble" => text!("The ensemble was not there.", "集群不存在。"),
        "kubernetes_refused" => text!("Kubernetes rejected it.", "Kubernetes 拒绝了。"),
        "conflict" => text!("The object had been changed in the meantime.", "对象被别人修改了。"),
        "reconfig_refused" => {
            text!("ZooKeeper rejected the reconfig.", "ZooKeeper 拒绝了 reconfig。")
        }
        "timed_out" => text!("A step timed out.", "条件没有及时满足。"),
        "guard_failed" => text!("A check failed during the operation.", "检查不再通过。"),
        "ensemble_gone" => text!("The ensemble was gone.", "集群已消失。"),
        "deletion_hangs" => text!("A finalizer was not removed.", "有 finalizer 未被移除。"),
        "owner_idle" => text!("Its operator did not react.", "其 Operator 没有任何动作。"),
        "image_not_pulled" => text!("An image could not be pulled.", "有 Pod 无法获得镜像。"),
        "package_faults" => text!("The package had errors.", "软件包有错误。"),
        "package_blocked" => text!(
            "The package was in use or in the wrong state.",
            "有对象需要该软件包，或其状态不允许。"
        ),
        "platform_refused" => text!("OpenSaola reported an error.", "OpenSaola 没有执行。"),
        "no_package" => text!("The package was not there.", "软件包不存在。"),
        "interrupted" => text!(
            "Menagerie stopped before it recorded the outcome.",
            "Menagerie 在记录结果之前已停止。"
        ),
        "aborted" => text!("It was aborted.", "已被中止。"),
        "internal" => text!("Internal error.", "内部错误。"),
        other => other,
    }
    .into()
}
