use menagerie_model::{
    access::{PemError, TlsError, Verb},
    actions::{
        bulk::{BulkError, BulkField},
        create::platform::MissingPrerequisite,
        pod_template::PodKey,
        settings::SettingError,
        size::SizeError,
    },
    error::AppError,
    form_field::{Field, FieldError},
    name::LabelError,
    plan::GuardFact,
    self_service::request_state::{ApprovalRefusal, RequestState},
    znodes::{MAX_PATH_BYTES, MAX_PATH_DEPTH, PathError},
};
use menagerie_routes::FormError;
use menagerie_view::requests::bulk::form::MAX_ENSEMBLES;

use super::{
    super::problem::{ProblemMessages, ProblemText, Rejection, delete_command},
    backups,
    clusters::CLUSTERS,
    configure::CONFIGURE,
    guard::GUARDS,
    node, operator, package_error,
    pod_template::POD_TEMPLATE,
    policy::POLICY,
    publish, security,
    znode_change::{self, ZNODE_CHANGE},
};
use crate::time::Span;

pub const PROBLEMS: ProblemMessages = ProblemMessages {
    describe,
    form_error,
    sign_in: "登录",
    see_operation: "查看正在进行的操作",
    open_parent: "打开父节点",
    request: "请求",
    token_limited: |role| format!("此令牌仅限于角色 {}。请使用具有该账号其他角色的令牌。", role.key()),
    field_error,
    field: |field| match field {
        Field::Driver => "驱动",
        Field::Cluster => "Kubernetes 集群",
        Field::Namespace => "命名空间",
        Field::Name => "名称",
        Field::Members => "成员数",
        Field::Version => "ZooKeeper 版本",
        Field::Cpu => "处理器（CPU）",
        Field::Memory => "内存上限",
        Field::HeapMb => "堆内存",
        Field::Storage => "卷",
        Field::StorageClass => "存储类",
        Field::NetworkPolicy => "网络访问",
        Field::Volumes => "数据",
        Field::Reason => "原因",
        Field::StartAt => "开始时间",
        Field::Emergency => "紧急原因",
        Field::Account => "账号",
        Field::Grantees(role) => super::onboarding::grantees(role),
        Field::Group => "组",
        Field::Kind => "类型",
        Field::Role => "角色",
        Field::Scope => "范围",
        Field::Duration => "时长",
        Field::EveryHours => "间隔（小时）",
        Field::EveryDays => "间隔（天）",
        Field::Keep => "保留数量",
        Field::Days => "天数",
        Field::Password => "密码",
        Field::Certificates => "证书",
        Field::UsedFor => "用于",
        Field::Rule => "规则",
        Field::Labels => "标签",
        Field::Limit => "阈值",
        Field::Seconds => "持续秒数",
        Field::Url => "URL",
        Field::Secret => "密钥",
        Field::Topics => "订阅内容",
        Field::Severity => "严重程度",
        Field::Language => "消息语言",
        Field::Host => "主机",
        Field::Hours => "小时数",
        Field::Archive => "归档",
        Field::Topology => "拓扑",
        Field::Repository => "镜像仓库",
        Field::Project => "项目",
        Field::Watch => "监视的命名空间",
        Field::Path => "路径",
        Field::To => "新路径",
        Field::Data => "数据",
        Field::Acl => "ACL",
        Field::Mode => "类型",
        Field::Czxid => "创建事务",
        Field::Batch => "每批数量",
        Field::Ttl => "存活时间",
        Field::Quota(limit) => (ZNODE_CHANGE.limit)(limit),
        Field::Setting(key) => key.key(),
        Field::ApiServer => CLUSTERS.server,
        Field::CertificateAuthority => CLUSTERS.authority,
        Field::BearerToken => CLUSTERS.token,
        Field::Policy(field) => (POLICY.field)(field),
        Field::Bulk(BulkField::Ensembles) => "集群",
        Field::Bulk(BulkField::Action) => "操作",
        Field::Bulk(BulkField::Settings) => "配置项",
        Field::Bulk(BulkField::Canary) => "金丝雀",
        Field::Bulk(BulkField::Concurrency) => "并发数",
        Field::Pod(key) => (POD_TEMPLATE.label)(key),
        Field::Security(field) => security::label(field),
        Field::Settings => "配置项",
        Field::Metrics => "指标",
        Field::Observers => "Observer 数量",
    },
};

fn describe(error: &AppError) -> ProblemText {
    let (message, advice) = message_and_advice(error);
    ProblemText { message, advice }
}

/// Describes a rejected form from the error kind in the URL. Further details are on the page that the user was redirected to.
fn form_error(form: &FormError) -> Option<ProblemText> {
    let (message, advice) = match Rejection::parse(form)? {
        Rejection::Error(error) => return Some(describe(&error)),
        Rejection::Busy => ("没有写入：另一个操作正占用此集群。", "等它结束；同一时间只执行一个操作，以保证法定人数。"),
        Rejection::Blocked => ("没有写入：检查未通过。", "下面的检查说明是哪一项。"),
        Rejection::Incomplete => ("没有写入：表单不完整。", "请填写不超过 500 个字符的原因，并更正标出的内容。"),
        Rejection::Forbidden => ("没有写入：你的角色不允许。", "管理员可以绑定允许的角色。"),
        Rejection::OperatorChanged => ("没有写入：现在不能对此 Operator 这样做。", "它的状态已经改变。请再看一次。"),
        Rejection::PackageChanged => ("没有写入：现在不能对该软件包这样做。", "它的状态已变化。请重新查看。"),
        Rejection::ClusterUnreachable => ("没有写入：Kubernetes 集群没有应答。", "无法连接其 API server。其他 Kubernetes 集群不受影响。"),
        Rejection::EnsembleGone => ("没有写入：集群已消失。", "计划之后它被删除了。"),
    };
    Some(ProblemText { message: message.into(), advice: advice.into() })
}

fn message_and_advice(error: &AppError) -> (String, String) {
    let pair = |summary: &str, advice: &str| (summary.to_owned(), advice.to_owned());
    match error {
        AppError::SignedOut => pair("你没有登录。", "会话已结束。登录后可从原处继续。"),
        AppError::SignInRefused { tries_left } => (
            "不匹配。".into(),
            match tries_left {
                0 => "下次尝试前须等待。".into(),
                1 => "还可尝试 1 次，之后须等待。".into(),
                n => format!("还可尝试 {n} 次，之后须等待。"),
            },
        ),
        AppError::SignInThrottled { wait_s } => {
            ("尝试次数过多。".into(), format!("请等待 {}再试。", (super::time::TIME.span)(Span::from_secs(i64::from(*wait_s)))))
        }
        AppError::Forbidden { verb: Verb::Admin } => pair("仅限管理员使用。", "请让管理员代为操作，或授予你该角色。"), AppError::Forbidden { verb } => (format!("你的角色没有“{}”权限。", verb_label(*verb)), "管理员可以绑定允许的角色。".into()),
        AppError::SignInInsecure => pair(
            "登录需要 HTTPS。",
            "浏览器不会通过明文 HTTP 保存会话。请用 https:// 打开 Menagerie，或通过 kubectl port-forward 在 localhost 上打开。若只是试用且没有 TLS，请设置 session.secure_cookie = false。",
        ),
        AppError::OidcUnavailable => pair("该登录方式目前不可用。", "原因见 Menagerie 的日志。仍可用密码登录。"),
        AppError::OidcRefused { message } => ("登录被拒绝。".into(), message.clone()),
        AppError::SignInExpired => pair("等待过久，或登录是在另一个浏览器中开始的。", "请重新登录。"),
        AppError::AccountDisabled => pair("此账号已停用。", "管理员可以重新启用。"),
        AppError::SetupRequired => {
            pair("还没有任何账号。", "Menagerie 的日志中有一个创建首位管理员的链接，有效期一天；重新启动会写入新的链接。")
        }
        AppError::Starting => pair("Menagerie 仍在启动。", "它还不知道谁可以使用。请几秒后重试；如果一直如此，说明数据库没有应答。"),
        AppError::TokenRefused => pair("令牌无效。", "它不存在、已到期或已被吊销。"),
        AppError::NoAccount => pair("没有这个账号。", "地址输入有误。"),
        AppError::NoPolicy => pair("此范围没有自己的策略。", "更大范围的策略仍然适用。"),
        AppError::NoSuchGrant => pair("它已不存在。", "已有人把它移除了。"),
        AppError::TemporaryAdmin => pair("临时管理员不能授予访问权限。", "请联系角色不会到期的管理员。"),
        AppError::LastAdmin => pair("没有执行：否则将没有人拥有全部权限。", "请先让另一个人成为全局管理员。"),
        AppError::WrongPassword => pair("这不是你的密码。", "请输入你登录时用的密码。"),
        AppError::NoEnsemble { name } => {
            (format!("{} 上没有集群 {}/{}。", name.cluster, name.namespace, name.name), "它已被删除，或地址输入有误。".into())
        }
        AppError::ApprovalRequired => pair("没有开始：策略要求由另一人批准。", "请以申请的方式提交。使用 REST 时，请加上 ?request=true 重新发送。"),
        AppError::OutsideWindow { until: Some(until) } => (
            format!("没有开始：按维护窗口和冻结期，此变更最早可在 {} 开始。", until.format_utc()),
            "请预约下一个窗口，或声明紧急情况。使用 REST 时，请加上 ?startAt=window 或 ?emergency=REASON。".into(),
        ),
        AppError::OutsideWindow { until: None } => pair(
            "没有开始：一年内没有能容纳此变更的维护窗口。",
            "请向策略联系人申请窗口，或声明紧急情况。使用 REST 时，请加上 ?emergency=REASON。",
        ),
        AppError::NoRequest { .. } => pair("找不到该申请。", "请检查地址。能看到哪些申请取决于你的角色。"),
        AppError::WrongRequestState { state } => match state {
            RequestState::Pending => pair("该申请尚未获批。", "紧急情况不能代替审批。"),
            RequestState::Approved => pair("该申请已获批准。", "请刷新以查看开始时间。"),
            RequestState::Expired => pair("该申请已过期。", "请重新提交变更。"),
            _ => pair("该申请已不在等待中。", "请刷新以查看结果。"),
        },
        AppError::ApprovalRefused { refusal } => match refusal {
            ApprovalRefusal::OwnRequest => pair("不能批准自己的申请。", "请把链接发给另一位审批人。"),
            ApprovalRefusal::SharedControl => pair(
                "同一个人通过设置密码或签发令牌，可能控制着你和申请人的账号。",
                "请找一位密码从未由申请人设置过的审批人。新用户须先修改密码，再提交或批准申请。",
            ),
            ApprovalRefusal::ServiceAccount => pair("服务账号不能批准申请。", "请登录，或使用个人令牌。"),
        },
        AppError::NotRequester => pair("只有申请人可以撤回申请。", "审批人可以拒绝该申请。"),
        AppError::TooManyRequests { max } => (format!("你已有 {max} 个未结束的申请，达到了上限。"), "请撤回一些，或等待审批。".into()),
        AppError::NoOperation { id } => (format!("没有操作 {id}。"), "地址输入有误。".into()),
        AppError::NoCluster { cluster } => (format!("这里没有 Kubernetes 集群 {cluster}。"), "地址输入有误。".into()),
        AppError::NoPackage { package } => (format!("没有软件包 {package}。"), "它已被移除，或地址输入有误。".into()),
        AppError::NoOperator { operator } => (format!("没有 MiddlewareOperator {operator}。"), "它已被移除，或地址输入有误。".into()),
        AppError::InvalidPackage { errors } => (
            format!("没有发布：发现 {}。", super::count(errors.len() as u64, "处错误")),
            errors.iter().map(|cause| format!("{}：{}", cause.file, package_error::describe(&cause.kind))).collect(),
        ),
        AppError::ZnodeBlocked { path, blocker } => znode_change::blocker(path, *blocker),
        AppError::BackupBlocked { blocker } => backups::blocker(*blocker),
        AppError::PackageBlocked { blocker } => ("没有写入：现在不能对该软件包这样做。".into(), publish::blocker(blocker)),
        AppError::OperatorBlocked { blocker } => ("没有写入：现在不能对此 Operator 这样做。".into(), operator::blocker(blocker)),
        AppError::PlatformRefused { message } => ("OpenSaola 没有执行。".into(), message.clone()),
        AppError::KubernetesRefused { message } => (
            "Kubernetes 拒绝了。".into(),
            format!("{message}。Menagerie 所需的权限在 deploy/kubernetes 中：软件包见 packages.yaml，Operator 见 operators.yaml。"),
        ),
        AppError::NoPage => pair("没有这个页面。", "地址可能输入有误，或所指的内容已消失。"),
        AppError::NoZnode { path } => (format!("没有 znode {path}。"), "它已被删除，或从未创建。".into()),
        AppError::NoObject { object } => (format!("此集群没有 {object}。"), "它已被删除或重新创建，或者地址有误。".into()),
        AppError::ServerForbidden { permission } => (
            "Kubernetes 不允许 Menagerie 读取它。".into(),
            format!("Menagerie 的 ServiceAccount 缺少 {permission}；deploy/kubernetes/read.yaml 中有此权限。"),
        ),
        AppError::BadPath { path, error: cause } => (format!("{path} 不是 znode 路径。"), path_error(*cause)),
        AppError::ZnodeDenied { path, permission } => {
            (znode_change::denial(path, *permission), "管理员可以在“访问权限、ZooKeeper 凭据”中添加有权限的凭据。".into())
        }
        AppError::Invalid { field, error: invalid } => (format!("{}：{}", (PROBLEMS.field)(*field), field_error(*field, invalid)), String::new()),
        AppError::PlanOutdated => pair("没有写入：计划之后情况已变化。", "这是新的计划。请阅读后重新请求。"),
        AppError::Busy { .. } => pair("没有写入：另一个操作正占用此集群。", "等它结束；同一时间只执行一个操作，以保证法定人数。"),
        AppError::Blocked { fact } if let GuardFact::Policy(check) = &**fact => ("策略不允许此变更。".into(), (POLICY.check)(check) + &(POLICY.check_note)(check)),
        AppError::Blocked { fact } => ("没有写入：检查未通过。".into(), (GUARDS.fact)(fact)),
        AppError::InvalidState => pair("太晚了：操作已进入下一阶段。", "它的页面显示当前进度。"),
        AppError::CannotRecord => pair("数据库没有应答。", "无法记录，因此没有做任何更改。仍可查看集群。"),
        AppError::ClusterUnreachable { cluster } => {
            (format!("{cluster} 没有应答。"), "无法连接其 API server。其他 Kubernetes 集群不受影响。".into())
        }
        AppError::EnsembleUnreachable { name } => {
            (format!("Menagerie 未能读取 {}/{}。", name.namespace, name.name), "其成员已宕机，或因繁忙而未能及时应答。请重试。".into())
        }
        AppError::EnsembleRefuses { name } => (
            format!("{}/{} 要求登录，而 Menagerie 没有它接受的凭据。", name.namespace, name.name),
            "管理员可以在“访问权限、ZooKeeper 凭据”中添加、更正或确认凭据。SASL 使用 DIGEST-MD5，3.9.5 之后的版本仅在 fips-mode=false 时才接受它。".into(),
        ),
        AppError::EnsembleTls { name, error: cause } => {
            let name = format!("{}/{}", name.namespace, name.name);
            let summary = match cause {
                TlsError::NoCertificates => format!("{name} 只接受 TLS 连接。"),
                TlsError::Untrusted => format!("{name} 的证书不是由 Menagerie 信任的 CA 签发的。"),
                TlsError::Expired => format!("{name} 的证书已过期或尚未生效。"),
                TlsError::Refused => format!("{name} 拒绝了 Menagerie 的客户端证书，或要求提供证书。"),
            };
            let advice = match cause {
                TlsError::Expired => "其成员需要新证书。",
                _ => "管理员可以在“访问权限、ZooKeeper 凭据”中添加 TLS 证书。",
            };
            (summary, advice.into())
        }
        AppError::Unreachable => pair("Menagerie 没有应答。", "你看到的是之前的内容。请稍后重试。"),
        AppError::BadParameter { name, reason } => (format!("`{name}` 不正确。"), format!("原文：“{reason}”")),
        AppError::BadCursor => pair("这个游标不属于此列表。", "请用相同的筛选条件、不带游标重新开始。"),
        AppError::KeyReused => pair("这个 Idempotency-Key 已用于另一个请求。", "一个键在 24 小时内只属于一个请求。"),
        AppError::Changed => pair("它已发生变化。", "请重新读取后再决定。"),
        AppError::RateLimited { wait_s } => ("请求过多。".into(), format!("请等待 {wait_s} 秒。")),
        AppError::TooManyStreams { max } => (format!("此账号已有 {max} 个事件流。"), "先关闭其中一个或一个页面，再试。".into()),
        AppError::NoMethod => pair("这里没有这个方法。", "Allow 头列出了可用的方法。"),
        AppError::NoJson => pair("请求体必须是 JSON。", "请带上 Content-Type: application/json 头。"),
        AppError::TooLarge => pair("请求体过长。", "软件包最大 4 MiB，znode 最大 3 MB，其他请求最大 64 KiB。"),
        AppError::NoArchive => pair("请求体必须是归档。", "请带上 Content-Type: application/octet-stream 头。"),
        AppError::BadRequest => pair("Menagerie 无法理解这个请求。", "它不是由 Menagerie 的表单发出的。"),
        AppError::Internal { request_id } => (
            "内部错误。".into(),
            if request_id.is_empty() {
                "没有因此改变任何东西。".into()
            } else {
                format!("日志中请求 {request_id} 下有原因。")
            },
        ),
    }
}

pub const fn verb_label(verb: Verb) -> &'static str {
    match verb {
        Verb::View => "查看",
        Verb::ZnodeRead => "读取 znode",
        Verb::Create => "创建",
        Verb::Scale => "扩缩容",
        Verb::Stop => "停止",
        Verb::Start => "启动",
        Verb::Delete => "删除",
        Verb::Configure => "修改配置",
        Verb::Restart => "重启",
        Verb::AuditRead => "读取审计",
        Verb::Admin => "管理",
        Verb::Upgrade => "升级",
        Verb::Package => "管理软件包",
        Verb::ZnodeWrite => "写入 znode",
        Verb::ZnodeDelete => "删除 znode",
        Verb::Approve => "审批申请",
        Verb::LogRead => "读取日志",
    }
}

pub fn path_error(error: PathError) -> String {
    match error {
        PathError::NotAbsolute => "必须以“/”开头。".into(),
        PathError::TrailingSlash => "不能以“/”结尾。".into(),
        PathError::EmptyOrRelativePart => "任何一段都不能为空、“.”或“..”。".into(),
        PathError::TooLong => format!("最多 {MAX_PATH_DEPTH} 层、{MAX_PATH_BYTES} 字节。"),
        PathError::Character(c) => format!("ZooKeeper 不接受字符 U+{:04X}。", u32::from(c)),
    }
}

fn field_error(field: Field, error: &FieldError) -> String {
    match error {
        FieldError::Setting(cause) => setting_error(field, cause),
        FieldError::TooMany { limit } => format!("已达到 {limit} 个的上限。请先删除一个。"),
        FieldError::Znode(cause) => znode_change::describe_error(cause),
        FieldError::Connection(cause) => (CLUSTERS.error)(cause),
        FieldError::Policy(cause) => (POLICY.error)(cause),
        FieldError::Bulk(BulkError::SelectionSize) => format!("请选择 1 至 {MAX_ENSEMBLES} 个集群。"),
        FieldError::Bulk(BulkError::NotAnEnsemble { value }) => format!("“{value}”不是集群。请按 cluster/namespace/name 的格式输入。"),
        FieldError::Bulk(BulkError::Blocked { ensemble }) => format!("{ensemble} 的计划被阻止。请解决计划中指出的问题，或不选此集群。"),
        FieldError::Bulk(BulkError::NothingToChange) => "所选集群均已是此版本或已有这些配置。".into(),
        FieldError::Pod(cause) => (POD_TEMPLATE.error)(cause),
        FieldError::Security(fact) => security::guard(fact),
        FieldError::InSetting { key, error } => format!("{}：{}", key.key(), (CONFIGURE.error)(*key, error)),
        FieldError::Reserved { value } => format!("“{value}”是保留名称，请换一个。"),
        FieldError::AlsoRemoved { value } => format!("“{value}”同时在删除之列。如需新密码，请使用轮换。"),
        FieldError::NeedsOwnDriver => "仅 Menagerie 自己运行的集群支持此项。".into(),
        FieldError::AtMost { limit } => format!("最多 {limit} 个。"),
        FieldError::Missing if field == Field::Reason => "请说明原因；审计会保存。".into(),
        FieldError::Missing => "请填写。".into(),
        FieldError::Label(LabelError::Empty) => "请填写。".into(),
        FieldError::Label(LabelError::TooLong { limit }) => format!("最多 {limit} 个字符。"),
        FieldError::Label(LabelError::Character(c)) => format!("不允许“{c}”；请使用 a–z、0–9 和“-”。"),
        FieldError::Label(LabelError::LetterFirst) => "请以字母开头。".into(),
        FieldError::Label(LabelError::LeadingOrTrailingHyphen) => "请以字母或数字开头和结尾。".into(),
        FieldError::NoOperator { .. } => "该 Kubernetes 集群没有安装其 Operator。".into(),
        FieldError::Platform { missing: MissingPrerequisite::Platform } => "该 Kubernetes 集群没有安装 OpenSaola。".into(),
        FieldError::Platform { missing: MissingPrerequisite::Package } => {
            "该 Kubernetes 集群没有启用的 ZooKeeper 软件包。请先发布一个。".into()
        }
        FieldError::Platform { missing: MissingPrerequisite::Operator } => {
            "该 Kubernetes 集群没有就绪的 ZooKeeper MiddlewareOperator。请先创建一个。".into()
        }
        FieldError::NotText { value } => {
            format!("OpenSaola 会把“{value}”读成数字或真假值。请以字母开头，且不要用“true”或“no”这样的词。")
        }
        FieldError::NotAnImagePart { value } if field == Field::Repository => {
            format!("“{value}”不是镜像仓库；请写主机名，可带端口，例如 registry.example:443。")
        }
        FieldError::NotAnImagePart { value } => format!("“{value}”不是项目；请使用 a–z、0–9、“.”、“_”和“-”，各部分之间用“/”。"),
        FieldError::NotOffered { value } if value.is_empty() => "请选择一个。".into(),
        FieldError::NotOffered { value } => format!("没有“{value}”这个选项。"),
        FieldError::Members(size) => size_error(*size).into(),
        FieldError::NotAQuantity { value } => format!("“{value}”不是数量；请按 Kubernetes 的写法，例如 {}。", example(field)),
        FieldError::TooSmall { min } => format!("一个成员至少需要 {min}。"),
        FieldError::HeapTooLarge { max_mb } => format!("JVM 在堆之外还需要空间。最多 {max_mb} MiB。"),
        FieldError::NotANumber { value } => format!("“{value}”不是整数。"),
        FieldError::NotAScope { value } => {
            format!("“{value}”不是范围；请写 *、cluster、cluster/namespace 或 cluster/namespace/ensemble。")
        }
        FieldError::NoSuchCluster { value, suggestion: Some(suggestion) } => {
            format!("没有名为“{value}”的 Kubernetes 集群。是否指 {suggestion}？")
        }
        FieldError::NoSuchCluster { value, suggestion: None } => format!("没有名为“{value}”的 Kubernetes 集群。"),
        FieldError::OutOfBounds { min, max } => format!("应在 {min} 与 {max} 之间。"),
        FieldError::TooShort { min } => format!("至少 {min} 个字符。"),
        FieldError::NotASelector => "请按 team=orders,tier!=test 的格式填写标签。".into(),
        FieldError::NoLimit => "该规则没有数值，阈值请留空。".into(),
        FieldError::ScopeTooNarrow => "该规则针对整个 Kubernetes 集群或 Menagerie 自身。请扩大范围，且不要填写标签。".into(),
        FieldError::NotALocalTime { value } => format!("“{value}”不是形如 2027-01-09T22:00 的日期和时间。"),
        FieldError::AmbiguousLocalTime => "夏令时切换会跳过或重复这个时间。请选择其他时间，或按 UTC 填写。".into(),
        FieldError::Receiver(error) => (super::receivers::RECEIVERS.error)(error),
        FieldError::Onboarding(error) => super::onboarding::error(error),
        FieldError::NoColon => "名称中不能有“:”。".into(),
        FieldError::PathNotAllowed => "凭据适用于整个集群。请去掉路径。".into(),
        FieldError::NoEncryptionKey => "Menagerie 没有用于加密的密钥。请在配置中设置 encryption_key_file。".into(),
        FieldError::Pem(cause) => match cause {
            PemError::NoAuthority => "缺少 CA 证书。请以 PEM 格式粘贴，包括 BEGIN 和 END 行。",
            PemError::EncryptedKey => "私钥带有密码。请先移除，例如使用 openssl pkey。",
            PemError::BadKey => "无法读取私钥。必须是 RSA、EC 或 Ed25519 类型的 PEM 私钥。",
            PemError::OtherKey => "缺少与此私钥对应的客户端证书。",
        }
        .into(),
        FieldError::StartOutOfRange { max_days } => format!("请输入未来 {max_days} 天以内的时间。"),
        FieldError::ScheduledEmergency => "紧急变更不能预约。请去掉紧急原因或开始时间。".into(),
        FieldError::TooLong { limit } => format!("最多 {limit} 个字符。"),
        FieldError::NameMismatch { name } => format!("请输入其名称“{name}”，以免误操作。"),
        FieldError::NotADuration => "请输入 1m 到 365d 之间的时长，例如 30m、2h 或 7d。".into(),
        FieldError::AlreadyGranted => "你已长期拥有这些权限。".into(),
        FieldError::NotGranted => "你的角色不覆盖那里。".into(),
        FieldError::OtherNamespace { only } => format!("Menagerie 在该 Kubernetes 集群中只管理命名空间 {only}。"),
        FieldError::NoNode { fit } => node::fit(fit),
        FieldError::TooFewTopologyDomains { members, available, zones } => node::anti_affinity(*members, Some(*available), *zones),
        FieldError::LeftBehind { namespace, objects } => format!(
            "同名的旧集群留下了 {}。请另选名称，或连同其数据一起删除：{}",
            super::count(objects.len() as u64, "个对象"),
            delete_command(namespace, objects)
        ),
        FieldError::VolumesRetained { volumes } => {
            format!("已删除的同名集群留下了 {}。请另选名称，或在“其他对象”页面重用或删除它们。", super::count(*volumes, "个卷"))
        }
        FieldError::RetainedSizeMismatch { members: Some(members) } => format!("保留的卷需要 {}。", super::count(*members, "个成员")),
        FieldError::RetainedSizeMismatch { members: None } => "保留的卷不完整，无法重用。".into(),
        FieldError::RetainedDriverMismatch => "保留的卷由以其他方式运行的服务器写入。".into(),
        FieldError::Taken { by } => format!("{by} 已占用该名称。请另选一个。"),
    }
}

fn setting_error(field: Field, cause: &SettingError) -> String {
    match field {
        Field::Setting(key) => (CONFIGURE.error)(key, cause),
        _ => String::new(),
    }
}

pub const fn size_error(error: SizeError) -> &'static str {
    match error {
        SizeError::NotANumber => "这不是投票成员数。请选择 1、3、5、7 或 9。",
        SizeError::TooFew => "集群至少有 1 个投票成员。请选择 1、3、5、7 或 9。",
        SizeError::TooMany => "超过 9 个投票成员只会使写入变慢，并不更安全。请选择 1、3、5、7 或 9。",
        SizeError::Even => "偶数个投票成员能承受的故障并不比少一个时多。请选择 1、3、5、7 或 9。",
        SizeError::Same => "现在就是这个数目。",
    }
}

const fn example(field: Field) -> &'static str {
    match field {
        Field::Cpu | Field::Pod(PodKey::Cpu) => "500m 或 2",
        _ => "512Mi 或 10Gi",
    }
}
