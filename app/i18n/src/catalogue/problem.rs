//! The sentences about errors and rejected forms.

mod error;
pub(super) mod field;

use menagerie_model::{access::Verb, actions::bulk::BulkField, error::AppError, form_field::Field};
use menagerie_routes::FormError;

use self::{error::message_and_advice, field::field_error};
use super::{
    actions::{pod_template::POD_TEMPLATE, security},
    addresses::ADDRESSES,
    clusters::CLUSTERS,
    self_service::policy::POLICY,
    znodes::change::ZNODE_CHANGE,
};
use crate::problem::{ProblemMessages, ProblemText, Rejection};

pub const PROBLEMS: ProblemMessages = ProblemMessages {
    describe,
    form_error,
    sign_in: text!("Sign in", "登录"),
    see_operation: text!("See the operation", "查看该操作"),
    open_parent: text!("Open its parent", "打开父节点"),
    request: text!("Request", "请求"),
    token_limited: |role| {
        message!(
            "This token is limited to the role {}. Use a token with another role of its account.",
            "此令牌仅限于角色 {}。请使用具有该账号其他角色的令牌。",
            role.into_str()
        )
    },
    field_error,
    field: |field| match field {
        Field::Driver => text!("Driver", "驱动"),
        Field::Cluster => text!("Cluster", "Kubernetes 集群"),
        Field::Namespace => text!("Namespace", "命名空间"),
        Field::Name => text!("Name", "名称"),
        Field::Members => text!("Members", "成员数"),
        Field::Member => text!("Member ID", "成员 ID"),
        Field::Version => text!("ZooKeeper version", "ZooKeeper 版本"),
        Field::Cpu => text!("CPU", "处理器（CPU）"),
        Field::Memory => text!("Memory limit", "内存上限"),
        Field::HeapMb => text!("Heap", "堆内存"),
        Field::Storage => text!("Volume", "卷"),
        Field::StorageClass => text!("Storage class", "存储类"),
        Field::NetworkPolicy => text!("Network access", "网络访问"),
        Field::Volumes => text!("Data", "数据"),
        Field::Reason => text!("Reason", "原因"),
        Field::StartAt => text!("Start time", "开始时间"),
        Field::Emergency => text!("Emergency reason", "紧急原因"),
        Field::Account => text!("Account", "账号"),
        Field::Grantees(role) => super::self_service::onboarding::grantees(role),
        Field::Group => text!("Group", "组"),
        Field::Kind => text!("Kind", "类型"),
        Field::Role => text!("Role", "角色"),
        Field::Scope => text!("Scope", "范围"),
        Field::Duration => text!("Duration", "时长"),
        Field::EveryHours => text!("Interval in hours", "间隔（小时）"),
        Field::EveryDays => text!("Interval in days", "间隔（天）"),
        Field::Keep => text!("Number to keep", "保留数量"),
        Field::Days => text!("Days", "天数"),
        Field::Password => text!("Password", "密码"),
        Field::Certificates => text!("Certificates", "证书"),
        Field::UsedFor => text!("Used for", "用于"),
        Field::Rule => text!("Rule", "规则"),
        Field::Labels => text!("Labels", "标签"),
        Field::Limit => text!("Limit", "阈值"),
        Field::Seconds => text!("Seconds", "持续秒数"),
        Field::Url => text!("URL", "URL"),
        Field::Secret => text!("Secret", "密钥"),
        Field::Topics => text!("Topics", "订阅内容"),
        Field::Severity => text!("Severity", "严重程度"),
        Field::Language => text!("Message language", "消息语言"),
        Field::Host => text!("Host", "主机"),
        Field::Recipients => text!("Recipients", "收件人"),
        Field::Email => text!("E-mail address", "电子邮件地址"),
        Field::Hours => text!("Hours", "小时数"),
        Field::Archive => text!("Archive", "归档"),
        Field::Topology => text!("Topology", "拓扑"),
        Field::Repository => text!("Registry", "镜像仓库"),
        Field::Project => text!("Project", "项目"),
        Field::Watch => text!("Watched namespace", "监视的命名空间"),
        Field::Path => text!("Path", "路径"),
        Field::To => text!("New path", "新路径"),
        Field::Data => text!("Data", "数据"),
        Field::Acl => text!("ACL", "ACL"),
        Field::Mode => text!("Mode", "类型"),
        Field::Czxid => text!("Creating transaction", "创建事务"),
        Field::Batch => text!("Batch size", "每批数量"),
        Field::OlderThan => text!("Older than", "早于"),
        Field::NamePattern => text!("Name pattern", "名称模式"),
        Field::KeepNewest => text!("Keep the newest", "保留最新的"),
        Field::Count => text!("Number of znodes", "znode 数量"),
        Field::Ttl => text!("Time to live", "存活时间"),
        Field::Quota(limit) => (ZNODE_CHANGE.limit)(limit),
        Field::Setting(key) => key.key(),
        Field::ConnectString => ADDRESSES.connect_string,
        Field::AddressGroup => ADDRESSES.group,
        Field::AdminPort => ADDRESSES.admin_port,
        Field::AllowedAddress => ADDRESSES.pattern,
        Field::ApiServer => CLUSTERS.server,
        Field::CertificateAuthority => CLUSTERS.authority,
        Field::BearerToken => CLUSTERS.token,
        Field::Policy(field) => (POLICY.field)(field),
        Field::Bulk(BulkField::Ensembles) => text!("Ensembles", "集群"),
        Field::Bulk(BulkField::Action) => text!("Action", "操作"),
        Field::Bulk(BulkField::Settings) => text!("Settings", "配置项"),
        Field::Bulk(BulkField::Canary) => text!("Canary", "金丝雀"),
        Field::Bulk(BulkField::Concurrency) => text!("At a time", "并发数"),
        Field::Pod(key) => (POD_TEMPLATE.label)(key),
        Field::Security(field) => security::label(field),
        Field::Tenant(field) => super::tenants::field(field),
        Field::Settings => text!("Settings", "配置项"),
        Field::Metrics => text!("Metrics", "指标"),
        Field::Observers => text!("Observers", "Observer 数量"),
    },
};

fn describe(error: &AppError) -> ProblemText {
    let (message, advice) = message_and_advice(error);
    ProblemText { message, advice }
}

/// Describes a rejected form from the error kind in the URL. Further details are on the page that
/// the user was redirected to.
fn form_error(form: &FormError) -> Option<ProblemText> {
    let (message, advice) = match Rejection::parse(form)? {
        Rejection::Error(error) => return Some(describe(&error)),
        Rejection::Blocked => (
            text!("Blocked by a failed check.", "没有写入：检查未通过。"),
            text!("See the checks below.", "下面的检查说明是哪一项。"),
        ),
        Rejection::Incomplete => (
            text!("The form is incomplete.", "没有写入：表单不完整。"),
            text!(
                "Enter a reason of at most 500 characters, and correct the marked fields.",
                "请填写不超过 500 个字符的原因，并更正标出的内容。"
            ),
        ),
        Rejection::Forbidden => (
            text!("You don't have permission to do this.", "没有写入：你的角色不允许。"),
            text!("Ask an administrator for a role that allows it.", "管理员可以绑定允许的角色。"),
        ),
        Rejection::OperatorChanged => (
            text!(
                "This can't be done to the operator now.",
                "没有写入：现在不能对此 Operator 这样做。"
            ),
            text!("Its state has changed. Reload the page.", "它的状态已经改变。请再看一次。"),
        ),
        Rejection::PackageChanged => (
            text!("This can't be done to the package now.", "没有写入：现在不能对该软件包这样做。"),
            text!("Its state has changed. Reload the page.", "它的状态已变化。请重新查看。"),
        ),
        Rejection::ClusterUnreachable => (
            text!("The cluster does not respond.", "没有写入：Kubernetes 集群没有应答。"),
            text!(
                "Its API server can't be reached. Other clusters are not affected.",
                "无法连接其 API server。其他 Kubernetes 集群不受影响。"
            ),
        ),
        Rejection::EnsembleGone => (
            text!("The ensemble no longer exists.", "没有写入：集群已消失。"),
            text!("It was deleted after the plan was made.", "计划之后它被删除了。"),
        ),
    };
    Some(ProblemText { message: message.into(), advice: advice.into() })
}

pub const fn verb_label(verb: Verb) -> &'static str {
    match verb {
        Verb::View => text!("view", "查看"),
        Verb::ZnodeRead => text!("read znodes", "读取 znode"),
        Verb::Create => text!("create", "创建"),
        Verb::Scale => text!("scale", "扩缩容"),
        Verb::Stop => text!("stop", "停止"),
        Verb::Start => text!("start", "启动"),
        Verb::Delete => text!("delete", "删除"),
        Verb::Configure => text!("configure", "修改配置"),
        Verb::Restart => text!("restart", "重启"),
        Verb::AuditRead => text!("read the audit", "读取审计"),
        Verb::Admin => text!("administer", "管理"),
        Verb::Upgrade => text!("upgrade", "升级"),
        Verb::Package => text!("manage packages", "管理软件包"),
        Verb::ZnodeWrite => text!("write znodes", "写入 znode"),
        Verb::ZnodeDelete => text!("delete znodes", "删除 znode"),
        Verb::Approve => text!("approve requests", "审批申请"),
        Verb::LogRead => text!("read logs", "读取日志"),
    }
}
