//! The summary and the advice for each error.

use menagerie_model::{
    access::{TlsError, Verb},
    error::AppError,
    plan::GuardFact,
    self_service::request_state::{ApprovalRefusal, RequestState},
};

use super::{
    super::{
        SPACE,
        actions::guard::GUARDS,
        backups, moves,
        opensaola::{operator, package_error, publish},
        self_service::policy::POLICY,
        time::TIME,
        with_note, znodes,
    },
    PROBLEMS,
    field::{field_error, path_error},
    verb_label,
};
use crate::time::Span;

pub(super) fn message_and_advice(error: &AppError) -> (String, String) {
    let pair = |summary: &str, advice: &str| (summary.to_owned(), advice.to_owned());
    match error {
        AppError::SignedOut => pair(
            text!("You are signed out.", "你没有登录。"),
            text!(
                "Your session has ended. Sign in to continue.",
                "会话已结束。登录后可从原处继续。"
            ),
        ),
        AppError::SignInRefused { tries_left } => (
            message!("Wrong name or password.", "不匹配。"),
            match tries_left {
                0 => message!("Wait before you try again.", "下次尝试前须等待。"),
                1 => message!("1 attempt left.", "还可尝试 1 次，之后须等待。"),
                n => message!("{n} attempts left.", "还可尝试 {n} 次，之后须等待。"),
            },
        ),
        AppError::SignInThrottled { wait_s } => (
            message!("Too many attempts.", "尝试次数过多。"),
            message!(
                "Wait {}, then try again.",
                "请等待 {}再试。",
                (TIME.span)(Span::from_secs(i64::from(*wait_s)))
            ),
        ),
        AppError::Forbidden { verb: Verb::Admin } => pair(
            text!("This is for administrators.", "仅限管理员使用。"),
            text!(
                "Ask an administrator to do it, or for the role.",
                "请让管理员代为操作，或授予你该角色。"
            ),
        ),
        AppError::Forbidden { verb } => (
            message!(
                "You don't have permission to {}.",
                "你的角色没有“{}”权限。",
                verb_label(*verb)
            ),
            message!(
                "Ask an administrator for a role that allows it.",
                "管理员可以绑定允许的角色。"
            ),
        ),
        AppError::SignInInsecure => pair(
            text!("Signing in requires HTTPS.", "登录需要 HTTPS。"),
            text!(
                "Browsers don't keep the session over plain HTTP. Open Menagerie by https://, or \
                 by kubectl port-forward on localhost. For a trial without TLS, set \
                 session.secure_cookie = false.",
                "浏览器不会通过明文 HTTP 保存会话。请用 https:// 打开 Menagerie，或通过 kubectl \
                 port-forward 在 localhost 上打开。若只是试用且没有 TLS，请设置 \
                 session.secure_cookie = false。"
            ),
        ),
        AppError::OidcUnavailable => pair(
            text!("Company sign-in is not working at the moment.", "该登录方式目前不可用。"),
            text!(
                "See Menagerie's log for the reason. Accounts with a password can still sign in.",
                "原因见 Menagerie 的日志。仍可用密码登录。"
            ),
        ),
        AppError::OidcRefused { message } => {
            (message!("Sign-in refused.", "登录被拒绝。"), message.clone())
        }
        AppError::SignInExpired => pair(
            text!(
                "The sign-in expired or was started in another browser.",
                "等待过久，或登录是在另一个浏览器中开始的。"
            ),
            text!("Sign in again.", "请重新登录。"),
        ),
        AppError::AccountDisabled => pair(
            text!("This account is disabled.", "此账号已停用。"),
            text!("An administrator can enable it.", "管理员可以重新启用。"),
        ),
        AppError::SetupRequired => pair(
            text!("There are no accounts yet.", "还没有任何账号。"),
            text!(
                "Create the first administrator with the link in Menagerie's log. It is valid for \
                 one day; a restart creates a new one.",
                "Menagerie 的日志中有一个创建首位管理员的链接，有效期一天；重新启动会写入新的链接。"
            ),
        ),
        AppError::Starting => pair(
            text!("Menagerie is starting.", "Menagerie 仍在启动。"),
            text!(
                "Try again in a few seconds. If this persists, its database does not respond.",
                "请几秒后重试；如果一直如此，说明数据库没有应答。"
            ),
        ),
        AppError::TokenRefused => pair(
            text!("Invalid token.", "令牌无效。"),
            text!("It is unknown, expired or revoked.", "它不存在、已到期或已被吊销。"),
        ),
        AppError::NoAccount => pair(
            text!("Account not found.", "没有这个账号。"),
            text!("Check the address.", "地址输入有误。"),
        ),
        AppError::NoPolicy => pair(
            text!("This scope has no policy of its own.", "此范围没有自己的策略。"),
            text!("The policies of wider scopes still apply.", "更大范围的策略仍然适用。"),
        ),
        AppError::NoSuchGrant => pair(
            text!("It no longer exists.", "它已不存在。"),
            text!("It has already been removed.", "已有人把它移除了。"),
        ),
        AppError::TemporaryAdmin => pair(
            text!("A temporary administrator can't grant access.", "临时管理员不能授予访问权限。"),
            text!(
                "Ask an administrator whose role doesn't expire.",
                "请联系角色不会到期的管理员。"
            ),
        ),
        AppError::LastAdmin => pair(
            text!("This is the last administrator.", "没有执行：否则将没有人拥有全部权限。"),
            text!(
                "Make someone else an administrator of everything first.",
                "请先让另一个人成为全局管理员。"
            ),
        ),
        AppError::WrongPassword => pair(
            text!("Wrong password.", "这不是你的密码。"),
            text!("Enter your current password.", "请输入你登录时用的密码。"),
        ),
        AppError::NoEnsemble { name } => (
            message!(
                "Ensemble {}/{} not found on {}.",
                "{2} 上没有集群 {0}/{1}。",
                name.namespace,
                name.name,
                name.cluster
            ),
            message!(
                "It may have been deleted; check the address.",
                "它已被删除，或地址输入有误。"
            ),
        ),
        AppError::ApprovalRequired => pair(
            text!(
                "Not started: a policy requires the approval of a second person.",
                "没有开始：策略要求由另一人批准。"
            ),
            text!(
                "File the change as a request. With REST, send it again with ?request=true.",
                "请以申请的方式提交。使用 REST 时，请加上 ?request=true 重新发送。"
            ),
        ),
        AppError::OutsideWindow { until: Some(until) } => (
            message!(
                "Not started: maintenance windows and freezes next allow this change at {}.",
                "没有开始：按维护窗口和冻结期，此变更最早可在 {} 开始。",
                until.format_utc()
            ),
            message!(
                "Schedule it for the next window, or declare an emergency. With REST, add \
                 ?startAt=window or ?emergency=REASON.",
                "请预约下一个窗口，或声明紧急情况。使用 REST 时，请加上 ?startAt=window 或 \
                 ?emergency=REASON。"
            ),
        ),
        AppError::OutsideWindow { until: None } => pair(
            text!(
                "Not started: the change fits into no maintenance window within a year.",
                "没有开始：一年内没有能容纳此变更的维护窗口。"
            ),
            text!(
                "Ask the policy's contact for a window, or declare an emergency. With REST, add \
                 ?emergency=REASON.",
                "请向策略联系人申请窗口，或声明紧急情况。使用 REST 时，请加上 ?emergency=REASON。"
            ),
        ),
        AppError::NoRequest { .. } => pair(
            text!("Request not found.", "找不到该申请。"),
            text!(
                "Check the address. Your roles decide which requests you can see.",
                "请检查地址。能看到哪些申请取决于你的角色。"
            ),
        ),
        AppError::WrongRequestState { state } => match state {
            RequestState::Pending => pair(
                text!("The request hasn't been approved yet.", "该申请尚未获批。"),
                text!("An emergency doesn't replace the approval.", "紧急情况不能代替审批。"),
            ),
            RequestState::Approved => pair(
                text!("The request has already been approved.", "该申请已获批准。"),
                text!("Reload it to see when it starts.", "请刷新以查看开始时间。"),
            ),
            RequestState::Expired => pair(
                text!("The request has expired.", "该申请已过期。"),
                text!("File the change again.", "请重新提交变更。"),
            ),
            _ => pair(
                text!("The request is no longer open.", "该申请已不在等待中。"),
                text!("Reload it to see its outcome.", "请刷新以查看结果。"),
            ),
        },
        AppError::ApprovalRefused { refusal } => match refusal {
            ApprovalRefusal::OwnRequest => pair(
                text!("You can't approve your own request.", "不能批准自己的申请。"),
                text!("Send its link to another approver.", "请把链接发给另一位审批人。"),
            ),
            ApprovalRefusal::SharedControl => pair(
                text!(
                    "One person may control both your account and the requester's, having set a \
                     password or issued a token.",
                    "同一个人通过设置密码或签发令牌，可能控制着你和申请人的账号。"
                ),
                text!(
                    "Ask an approver whose password the requester never set. New users change \
                     their password before they file or approve.",
                    "请找一位密码从未由申请人设置过的审批人。新用户须先修改密码，再提交或批准申请。"
                ),
            ),
            ApprovalRefusal::ServiceAccount => pair(
                text!("Service accounts can't approve requests.", "服务账号不能批准申请。"),
                text!("Sign in, or use a personal token.", "请登录，或使用个人令牌。"),
            ),
        },
        AppError::NotRequester => pair(
            text!("Only the requester can withdraw a request.", "只有申请人可以撤回申请。"),
            text!("An approver can decline it.", "审批人可以拒绝该申请。"),
        ),
        AppError::TooManyRequests { max } => (
            message!(
                "You have {max} open requests, which is the limit.",
                "你已有 {max} 个未结束的申请，达到了上限。"
            ),
            message!("Withdraw some, or wait until they are decided.", "请撤回一些，或等待审批。"),
        ),
        AppError::NoOperation { id } => (
            message!("Operation {id} not found.", "没有操作 {id}。"),
            message!("Check the address.", "地址输入有误。"),
        ),
        AppError::NotInKubernetes => (
            message!("This needs Kubernetes.", "此功能需要 Kubernetes。"),
            message!(
                "Menagerie knows this ensemble only by its address. Do this where its servers run.",
                "Menagerie 仅通过地址接入此集群。请在其服务器所在处执行此操作。"
            ),
        ),
        AppError::NoCluster { cluster } => (
            message!("Cluster {cluster} not found.", "这里没有 Kubernetes 集群 {cluster}。"),
            message!("Check the address.", "地址输入有误。"),
        ),
        AppError::NoPackage { package } => (
            message!("Package {package} not found.", "没有软件包 {package}。"),
            message!(
                "It may have been removed; check the address.",
                "它已被移除，或地址输入有误。"
            ),
        ),
        AppError::NoOperator { operator } => (
            message!(
                "MiddlewareOperator {operator} not found.",
                "没有 MiddlewareOperator {operator}。"
            ),
            message!(
                "It may have been removed; check the address.",
                "它已被移除，或地址输入有误。"
            ),
        ),
        AppError::InvalidPackage { errors } => (
            message!(
                "Not published: {} found.",
                "没有发布：发现 {}。",
                count!(errors.len() as u64, ["error", "errors"], ["处错误"])
            ),
            errors
                .iter()
                .map(|cause| {
                    message!("{}: {}", "{}：{}", cause.file, package_error::describe(&cause.kind))
                })
                .collect::<Vec<_>>()
                .join(SPACE),
        ),
        AppError::ZnodeBlocked { path, blocker } => znodes::blocker::blocker(path, *blocker),
        AppError::MoveBlocked { blocker } => moves::blocker(blocker),
        AppError::TenantBlocked { blocker } => super::super::tenants::blocker(blocker),
        AppError::BackupBlocked { blocker } => backups::blocker(*blocker),
        AppError::PackageBlocked { blocker } => (
            message!(
                "This can't be done to the package now.",
                "没有写入：现在不能对该软件包这样做。"
            ),
            publish::blocker(blocker),
        ),
        AppError::OperatorBlocked { blocker } => (
            message!(
                "This can't be done to the operator now.",
                "没有写入：现在不能对此 Operator 这样做。"
            ),
            operator::blocker(blocker),
        ),
        AppError::PlatformRefused { message } => {
            (message!("OpenSaola reported an error.", "OpenSaola 没有执行。"), message.clone())
        }
        AppError::KubernetesRefused { message } => (
            message!("Kubernetes rejected the request.", "Kubernetes 拒绝了。"),
            message!(
                "{message}. Required roles: deploy/kubernetes/packages.yaml for packages, \
                 operators.yaml for operators.",
                "{message}。Menagerie 所需的权限在 deploy/kubernetes 中：软件包见 packages.yaml，\
                 Operator 见 operators.yaml。"
            ),
        ),
        AppError::NoPage => pair(
            text!("Page not found.", "没有这个页面。"),
            text!(
                "Check the address; the item may have been deleted.",
                "地址可能输入有误，或所指的内容已消失。"
            ),
        ),
        AppError::NoZnode { path } => (
            message!("Znode {path} not found.", "没有 znode {path}。"),
            message!("It may have been deleted.", "它已被删除，或从未创建。"),
        ),
        AppError::NoObject { object } => (
            message!("This ensemble has no {object}.", "此集群没有 {object}。"),
            message!(
                "It may have been deleted or recreated; check the address.",
                "它已被删除或重新创建，或者地址有误。"
            ),
        ),
        AppError::ServerForbidden { permission } => (
            message!(
                "Menagerie lacks permission to read it.",
                "Kubernetes 不允许 Menagerie 读取它。"
            ),
            message!(
                "Its ServiceAccount needs {permission}; see deploy/kubernetes/read.yaml.",
                "Menagerie 的 ServiceAccount 缺少 {permission}；deploy/kubernetes/read.yaml \
                 中有此权限。"
            ),
        ),
        AppError::BadPath { path, error: cause } => (
            message!("{path} is not a valid znode path.", "{path} 不是 znode 路径。"),
            path_error(*cause),
        ),
        AppError::ZnodeDenied { path, permission } => (
            znodes::blocker::denial(path, *permission),
            message!(
                "An administrator can add a credential that may, under Access, ZooKeeper \
                 credentials.",
                "管理员可以在“访问权限、ZooKeeper 凭据”中添加有权限的凭据。"
            ),
        ),
        AppError::Invalid { field, error: invalid } => (
            message!("{}: {}", "{}：{}", (PROBLEMS.field)(*field), field_error(*field, invalid)),
            String::new(),
        ),
        AppError::PlanOutdated => pair(
            text!(
                "Not started: the ensemble changed after this plan was made.",
                "没有写入：计划之后情况已变化。"
            ),
            text!(
                "This is the updated plan. Review and confirm it.",
                "这是新的计划。请阅读后重新请求。"
            ),
        ),
        AppError::OperationStopped { .. } => pair(
            text!("The operation has stopped before its end.", "操作在结束之前已停止。"),
            text!(
                "Its page under Changes says why, and how far it got.",
                "“变更”中该操作的页面会说明原因和进度。"
            ),
        ),
        AppError::OperationUnseen { .. } => pair(
            text!(
                "The operation has started, but its progress can't be read from Postgres.",
                "操作已开始，但无法从 Postgres 读取其进度。"
            ),
            text!(
                "It goes on by itself once Postgres answers. Follow it under Changes.",
                "Postgres 恢复后它会自行继续。请在“变更”中查看。"
            ),
        ),
        AppError::Busy { .. } => pair(
            text!(
                "Not started: another operation holds this ensemble or the same znodes.",
                "未开始：另一个操作正占用此集群或相同的 znode。"
            ),
            text!(
                "Wait until it has finished. If it is paused, continue or abort it. If you can't \
                 open it, it belongs to a tenant or to the shared ensemble: pass its ID or link to \
                 their administrator.",
                "请等待其结束。若已暂停，请继续或中止它。若无法打开，则它属于某个租户或共享集群：\
                 请将其 ID 或链接交给对方的管理员。"
            ),
        ),
        AppError::Blocked { fact } if let GuardFact::Policy(check) = &**fact => (
            message!("Blocked by a policy.", "策略不允许此变更。"),
            with_note((POLICY.check)(check), (POLICY.check_note)(check)),
        ),
        AppError::Blocked { fact } if matches!(**fact, GuardFact::Sharing(_)) => {
            ((GUARDS.fact)(fact), (GUARDS.note)(fact).unwrap_or_default())
        }
        AppError::Blocked { fact } if fact.can_be_loss() => {
            let advice = message!(
                "If the plan only warns of this, confirm it on the page, or with the plan's \
                 fingerprint (--plan; REST: plan).",
                "如果计划对此只是警告，请在页面上确认，或提供计划的指纹（--plan；REST：plan）。"
            );
            ((GUARDS.fact)(fact), with_note((GUARDS.note)(fact).unwrap_or_default(), Some(advice)))
        }
        AppError::Blocked { fact } => {
            (message!("Blocked by a failed check.", "没有写入：检查未通过。"), (GUARDS.fact)(fact))
        }
        AppError::InvalidState => pair(
            text!("Too late: the operation has already moved on.", "太晚了：操作已进入下一阶段。"),
            text!("Its page shows the current step.", "它的页面显示当前进度。"),
        ),
        AppError::NotRecorded => pair(
            text!(
                "The change was made, but its outcome isn't recorded yet.",
                "更改已完成，但其结果尚未记录。"
            ),
            text!(
                "Don't repeat it. The database does not respond, and Menagerie records the outcome \
                 once it does.",
                "请勿重复此更改。数据库没有应答，恢复后 Menagerie 会记录结果。"
            ),
        ),
        AppError::BackupStoreUnavailable => pair(
            text!(
                "The backup store doesn't take or return the data of this change.",
                "备份存储无法写入或读取此变更的数据。"
            ),
            text!(
                "Ask an administrator to check its space and its credentials. The server's log \
                 has the cause.",
                "请联系管理员检查其空间和凭据。原因见服务端日志。"
            ),
        ),
        AppError::CannotRecord => pair(
            text!("The database does not respond.", "数据库没有应答。"),
            text!(
                "Nothing was changed, because changes can't be recorded. You can still view \
                 ensembles.",
                "无法记录，因此没有做任何更改。仍可查看集群。"
            ),
        ),
        AppError::ClusterUnreachable { cluster } => (
            message!("{cluster} does not respond.", "{cluster} 没有应答。"),
            message!(
                "Its API server can't be reached. Other clusters are not affected.",
                "无法连接其 API server。其他 Kubernetes 集群不受影响。"
            ),
        ),
        AppError::EnsembleUnreachable { name } => (
            message!(
                "Menagerie could not read from {}/{}.",
                "Menagerie 未能读取 {}/{}。",
                name.namespace,
                name.name
            ),
            message!(
                "Its members are down, or too busy to respond in time. Try again.",
                "其成员已宕机，或因繁忙而未能及时应答。请重试。"
            ),
        ),
        AppError::ClientsUnknown => (
            message!("No member has listed its clients.", "没有成员列出其客户端。"),
            message!(
                "Check that the members can be polled, and allow the AdminServer or the command cons.",
                "请确认可以轮询各成员，并启用 AdminServer 或允许命令 cons。"
            ),
        ),
        AppError::EnsembleRefuses { name } => (
            message!(
                "{}/{} requires sign-in, and Menagerie has no credential that it accepts.",
                "{}/{} 要求登录，而 Menagerie 没有它接受的凭据。",
                name.namespace,
                name.name
            ),
            message!(
                "An administrator can add, correct or confirm a credential under Access, ZooKeeper \
                 credentials. SASL uses DIGEST-MD5, which releases after 3.9.5 accept only with \
                 fips-mode=false.",
                "管理员可以在“访问权限、ZooKeeper 凭据”中添加、更正或确认凭据。SASL 使用 \
                 DIGEST-MD5，3.9.5 之后的版本仅在 fips-mode=false 时才接受它。"
            ),
        ),
        AppError::EnsembleTls { name, error: cause } => {
            let name = format!("{}/{}", name.namespace, name.name);
            let summary = match cause {
                TlsError::NoCertificates => {
                    message!("{name} accepts only TLS connections.", "{name} 只接受 TLS 连接。")
                }
                TlsError::Untrusted => message!(
                    "The certificate of {name} is not signed by a CA that Menagerie trusts.",
                    "{name} 的证书不是由 Menagerie 信任的 CA 签发的。"
                ),
                TlsError::Expired => {
                    message!(
                        "The certificate of {name} has expired or is not valid yet.",
                        "{name} 的证书已过期或尚未生效。"
                    )
                }
                TlsError::Refused => message!(
                    "{name} rejects Menagerie's client certificate, or requires one.",
                    "{name} 拒绝了 Menagerie 的客户端证书，或要求提供证书。"
                ),
            };
            let advice = match cause {
                TlsError::Expired => text!("Its members need a new one.", "其成员需要新证书。"),
                _ => text!(
                    "An administrator can add TLS certificates under Access, ZooKeeper \
                     credentials.",
                    "管理员可以在“访问权限、ZooKeeper 凭据”中添加 TLS 证书。"
                ),
            };
            (summary, advice.into())
        }
        AppError::Unreachable => pair(
            text!("Menagerie does not respond.", "Menagerie 没有应答。"),
            text!(
                "This page shows earlier data. Try again in a moment.",
                "你看到的是之前的内容。请稍后重试。"
            ),
        ),
        AppError::BadParameter { name, reason } => (
            message!("Invalid parameter `{name}`.", "`{name}` 不正确。"),
            message!("{reason}", "原文：“{reason}”"),
        ),
        AppError::BadCursor => pair(
            text!("Invalid cursor for this list.", "这个游标不属于此列表。"),
            text!(
                "Start without a cursor, with the same filters.",
                "请用相同的筛选条件、不带游标重新开始。"
            ),
        ),
        AppError::KeyReused => pair(
            text!(
                "This Idempotency-Key was already used for another request.",
                "这个 Idempotency-Key 已用于另一个请求。"
            ),
            text!(
                "A key belongs to one request for 24 hours.",
                "一个键在 24 小时内只属于一个请求。"
            ),
        ),
        AppError::Changed => pair(
            text!("It has changed in the meantime.", "它已发生变化。"),
            text!("Reload and review it.", "请重新读取后再决定。"),
        ),
        AppError::RateLimited { wait_s } => (
            message!("Too many requests.", "请求过多。"),
            message!("Wait {wait_s} s.", "请等待 {wait_s} 秒。"),
        ),
        AppError::TooManyStreams { max } => (
            message!(
                "This account already has {max} open event streams.",
                "此账号已有 {max} 个事件流。"
            ),
            message!(
                "Close one of them, or a page, then try again.",
                "先关闭其中一个或一个页面，再试。"
            ),
        ),
        AppError::NoMethod => pair(
            text!("Method not allowed.", "这里没有这个方法。"),
            text!("See the Allow header.", "Allow 头列出了可用的方法。"),
        ),
        AppError::NoJson => pair(
            text!("The body must be JSON.", "请求体必须是 JSON。"),
            text!(
                "Send it with the header Content-Type: application/json.",
                "请带上 Content-Type: application/json 头。"
            ),
        ),
        AppError::TooLarge => pair(
            text!("The request body is too large.", "请求体过长。"),
            text!(
                "The limit is 4 MiB for packages, 3 MB for znodes and 64 KiB for everything else.",
                "软件包最大 4 MiB，znode 最大 3 MB，其他请求最大 64 KiB。"
            ),
        ),
        AppError::NoArchive => pair(
            text!("The body must be an archive.", "请求体必须是归档。"),
            text!(
                "Send it with the header Content-Type: application/octet-stream.",
                "请带上 Content-Type: application/octet-stream 头。"
            ),
        ),
        AppError::BadRequest => pair(
            text!("Invalid request.", "Menagerie 无法理解这个请求。"),
            text!(
                "It was not sent by one of Menagerie's forms.",
                "它不是由 Menagerie 的表单发出的。"
            ),
        ),
        AppError::Internal { request_id } => (
            message!("Internal error.", "内部错误。"),
            if request_id.is_empty() {
                message!("Nothing was changed.", "没有因此改变任何东西。")
            } else {
                message!(
                    "See request {request_id} in the log.",
                    "日志中请求 {request_id} 下有原因。"
                )
            },
        ),
    }
}
