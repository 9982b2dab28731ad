pub(super) mod login;
pub(super) mod roles;
use menagerie_model::access::{AccountKind, RoleMatch, Scheme, Scope, Verb};

use super::{list, list_with, problem::verb_label};
use crate::{
    Explained,
    access::{
        AccessMessages, CredentialMessages, OidcMessages, OneTimeSecretMessages,
        PermissionMessages, ProfileMessages, RoleTableMessages, TokenMessages, UserMessages,
    },
};

pub const ACCESS: AccessMessages = AccessMessages {
    title: text!("Access", "访问权限"),
    sections: text!("Sections", "栏目"),
    users: text!("People and roles", "人员与角色"),
    tokens: text!("API tokens", "API 令牌"),
    oidc: text!("Company sign-in", "公司登录"),
    credentials: text!("ZooKeeper credentials", "ZooKeeper 凭据"),
    profile: text!("Your account", "你的账号"),
    kind: |kind| match kind {
        AccountKind::User => text!("person", "人员"),
        AccountKind::Service => text!("program", "程序"),
    },
    binding_scope: |binding| scope_text(&binding.scope),
    scope: scope_text,
    verb: verb_label,
    scope_hint: text!(
        "*, cluster, cluster/namespace or cluster/namespace/ensemble. Add :/path to limit it to \
         the znodes below.",
        "*、cluster、cluster/namespace 或 cluster/namespace/ensemble；末尾加 :/路径 则只限其下的 \
         znode。"
    ),
    never: text!("never", "从未"),
    users_page: USERS,
    token_page: TOKENS,
    oidc_page: OIDC,
    credential_page: CREDENTIALS,
    profile_page: PROFILE,
    role_table: RoleTableMessages {
        title: text!("Roles", "角色"),
        note: text!("all permissions, by role", "全部规则；除此之外没有任何授权"),
        caption: text!("Roles and verbs", "角色与权限"),
        role: text!("Role", "角色"),
        yes: text!("yes", "有"),
        no: text!("no", "无"),
    },
    permissions: PermissionMessages {
        title: text!("Permissions", "权限"),
        open: text!("Why?", "为什么？"),
        verdict: |allowed, verb, scope| {
            let target = if *scope == Scope::Everything {
                message!("Everywhere", "全部范围")
            } else {
                scope.to_string()
            };
            let permission = if allowed {
                text!("you have permission to", "你有权限")
            } else {
                text!("you don't have permission to", "你没有权限")
            };
            message!("{target}: {permission} {}", "{target}：{permission}{}", verb_label(verb))
        },
        required_roles: |roles| {
            message!(
                "This requires one of these roles: {}.",
                "需要以下角色之一：{}。",
                list_with(text!(" and ", "、"), roles)
            )
        },
        assignable_by: |names| match names {
            [] => {
                message!("No administrator can assign it there.", "没有管理员可以在那里分配角色。")
            }
            names => message!("It can be assigned by {}.", "可以由以下人员分配：{}。", list(names)),
        },
        your_roles: text!("Your roles", "你的角色"),
        role_match: |role_match| match role_match {
            RoleMatch::Grants => text!("Includes it.", "包含此权限。"),
            RoleMatch::MissingVerb => text!(
                "Applies there, but doesn't include this action.",
                "适用于该范围，但不包含此操作。"
            ),
            RoleMatch::OtherScope => text!(
                "Includes the action, but applies elsewhere.",
                "包含此操作，但适用于其他范围。"
            ),
            RoleMatch::Unrelated => text!("Applies elsewhere.", "适用于其他范围。"),
        },
        no_role: text!("You have no role yet.", "你还没有角色。"),
    },
    one_time_secret: OneTimeSecretMessages {
        token: |name| message!("Token “{name}” created.", "令牌“{name}”已创建。"),
        token_hint: text!(
            "Copy it now; it is not shown again. Send it in the header Authorization: Bearer.",
            "请现在复制；不会再次显示。作为 Authorization: Bearer 头发送。"
        ),
        password: |name| message!("New password for {name}.", "{name} 的密码如下。"),
        password_hint: text!(
            "Pass it on now; it is not shown again. They can change it under Access, Your \
             sessions.",
            "请现在转交；不会再次显示。对方可在“访问权限、你的会话”中修改。"
        ),
    },
};

const USERS: UserMessages = UserMessages {
    count: |n| count!(n, ["account", "accounts"], ["个账号"]),
    caption: text!("Accounts and their roles", "人员与程序，以及绑定的角色"),
    search: text!("Name", "名称"),
    apply: text!("Find", "查找"),
    no_match: text!("No matching account", "没有这样的名称"),
    no_match_detail: text!("Try a shorter search, or add an account.", "少输入一些，或添加账号。"),
    account: text!("Account", "账号"),
    bindings: text!("Roles", "角色与范围"),
    no_binding: text!("none: sees an empty fleet", "无：看到的是空的总览"),
    usage: text!("Sessions, tokens", "会话、令牌"),
    usage_counts: |sessions, tokens| message!("{sessions}, {tokens}", "{sessions}、{tokens}"),
    last_seen: text!("Last seen", "最近出现"),
    disabled: text!("disabled", "已停用"),
    add: text!("Add an account", "添加账号"),
    add_detail: text!(
        "A person gets a password, shown once. A program gets none; create a token for it \
         afterwards.",
        "人员会得到一个只显示一次的密码。程序没有密码；之后为它创建令牌。"
    ),
    name: text!("Name", "名称"),
    name_hint: text!("Used to sign in and in the audit log.", "登录时使用，审计中也用此名。"),
    kind: text!("Kind", "类型"),
    kind_hint: text!("A person signs in; a program uses tokens.", "人员登录；程序使用令牌。"),
    role: text!("Role", "角色"),
    no_role: text!("none yet", "暂无"),
    scope: text!("On", "范围"),
    submit: text!("Add", "添加"),
    cancel: text!("Cancel", "取消"),
    bind: text!("Grant role", "授予角色"),
    unbind: text!("Remove", "移除"),
    unbind_label: |binding| message!("Remove {binding}", "移除 {binding}"),
    by_group: |group| message!("by the group {group}", "来自组 {group}"),
    partial: text!("Only roles within your own scope are shown.", "你只看到你所管理范围内的绑定。"),
    reset: text!("Reset password", "生成新密码"),
    reset_detail: text!(
        "The new password is shown once. All their sessions end.",
        "只显示一次。对方的所有会话都会结束。"
    ),
    disable: text!("Disable", "停用"),
    disable_detail: text!(
        "Sessions and tokens stop working immediately. The audit log keeps the name.",
        "会话和令牌立即失效。审计仍保留其名称。"
    ),
    enable: text!("Enable", "启用"),
    sessions: text!("Web sessions", "网页会话"),
    end: text!("End", "结束"),
    close: text!("Close", "关闭"),
};

const TOKENS: TokenMessages = TokenMessages {
    note: text!(
        "for programs; a token never has more permissions than its account",
        "供程序使用；令牌的权限不会超过其账号"
    ),
    caption: text!("API tokens", "API 令牌"),
    empty: text!("No tokens", "没有令牌"),
    empty_detail: text!(
        "A token gives a program access to the REST API, limited by role, scope and expiry date.",
        "令牌让程序以某个角色、在某个范围内、在你选定的日期之前使用 REST 接口。"
    ),
    name: text!("Name", "名称"),
    name_hint: text!("What it is for, e.g. checkout-ci.", "用途，例如 checkout-ci。"),
    max_role: text!("Maximum role", "最多可以"),
    last_used: text!("Last used", "最近使用"),
    expires: text!("Expires", "到期"),
    expires_in: |span| message!("in {span}", "{span}后"),
    group_roles_end: |span| {
        message!(
            "Loses its roles from groups in {span}, unless its owner signs in.",
            "若所有者未再登录，{span}后将失去来自组的角色。"
        )
    },
    expired: text!("expired", "已到期"),
    revoked: text!("revoked", "已吊销"),
    revoke: text!("Revoke", "吊销"),
    actions: text!("Actions", "操作"),
    new: text!("New token", "新令牌"),
    role: text!("Role", "角色"),
    scope: text!("On", "范围"),
    days: text!("Days", "天数"),
    days_hint: text!("1 to 365; then it expires.", "1 到 365；之后到期。"),
    account: text!("For", "属于"),
    your_account: |name| message!("{name} (you)", "{name}（你自己）"),
    submit: text!("Create token", "创建令牌"),
};

const OIDC: OidcMessages = OidcMessages {
    title: text!("Company sign-in", "公司登录"),
    none: text!("No company sign-in is set up", "尚未配置公司登录"),
    none_detail: text!(
        "Menagerie works with any OpenID Connect provider. Set it up in the section oidc of the \
         configuration.",
        "Menagerie 支持任何 OpenID Connect 提供方。请在配置中设置 oidc 下的各项。"
    ),
    provider: |name, issuer, claim| {
        message!(
            "{name} signs people in at {issuer}. Groups are read from the claim {claim}.",
            "通过 {name} 登录：{issuer}。组取自声明 {claim}。"
        )
    },
    failure: |name| {
        message!("The last sign-in with {name} failed.", "上一次使用 {name} 登录失败。")
    },
    rules: text!("Groups and roles", "组与角色"),
    rules_note: text!(
        "new rules are on trial until you enforce them",
        "新规则在启用之前不授予任何权限"
    ),
    no_rules: text!(
        "No rules yet. People who sign in see an empty fleet until a rule or an administrator \
         gives them a role.",
        "还没有规则。在规则或管理员授予角色之前，登录者看到的是空的总览。"
    ),
    caption: text!("Groups and the roles of their members", "组及其成员获得的角色"),
    group: text!("Group", "组"),
    group_hint: text!(
        "As listed below. * means everybody.",
        "与下方收到的写法一致。* 表示所有人。"
    ),
    all_users: text!("* (everybody)", "*（所有人）"),
    state: text!("State", "状态"),
    enforced: text!("enforced", "已启用"),
    trial: text!("trial", "试用"),
    enforce: text!("Enforce", "启用"),
    suspend: text!("Back to trial", "改回试用"),
    add: text!("Add rule", "添加规则"),
    users: text!("People who signed in", "登录过的人员"),
    users_caption: text!(
        "People, their groups and the resulting roles",
        "人员、收到的组以及由此得到的角色"
    ),
    count: |listed, total| {
        if listed < total {
            message!("the last {listed} of {total}", "共 {total} 人，显示最近 {listed} 人")
        } else {
            count!(total, ["person", "people"], ["人"])
        }
    },
    no_users: text!("No one has signed in this way yet.", "暂无以这种方式登录的人。"),
    search: text!("Name or group", "名称或组"),
    groups: text!("Groups received", "收到的组"),
    no_groups: text!("none", "无"),
    add_group_rule: text!("Add a rule for this group", "为此组添加规则"),
    claims: text!("All claims", "全部声明"),
    granted_roles: text!("Roles by groups", "由组得到的角色"),
    no_granted_roles: text!("none", "无"),
    would_add: |roles| message!("Rules on trial would add: {roles}", "试用中的规则会增加：{roles}"),
};

fn scope_text(scope: &Scope) -> String {
    if *scope == Scope::Everything { message!("everything", "全部") } else { scope.to_string() }
}

const CREDENTIALS: CredentialMessages = CredentialMessages {
    unconfirmed: |n| {
        message!(
            "Not used for {} yet. Confirm only those that you trust with it.",
            "尚未用于 {}。请只确认可信的集群。",
            count!(n, ["new ensemble", "new ensembles"], ["个新集群"])
        )
    },
    confirm: text!("Confirm", "确认"),
    note: text!("for ensembles whose ACLs restrict access", "用于 ACL 限制访问的集群"),
    caption: text!(
        "Credentials that Menagerie uses to read and write znodes",
        "Menagerie 读写 znode 时使用的凭据"
    ),
    empty: text!("No credentials", "没有凭据"),
    empty_detail: text!(
        "Without one, Menagerie reads and writes only what an ACL lets everybody do.",
        "没有凭据时，Menagerie 只能读写 ACL 对所有人开放的内容。"
    ),
    new: text!("New credential", "新建凭据"),
    kind: text!("Type", "类型"),
    scheme_hint: |scheme| match scheme {
        Scheme::Digest => text!("For digest entries in ACLs.", "用于 ACL 中的 digest 条目。"),
        Scheme::Sasl => text!(
            "For sasl entries in ACLs (DIGEST-MD5).",
            "用于 ACL 中的 sasl 条目（DIGEST-MD5）。"
        ),
        Scheme::Super => {
            text!(
                "Bypasses ACLs. Its password stays in the ensemble's Secret. With one OpenSaola \
                 ensemble as the scope: the SASL user in its Middleware.",
                "不受 ACL 限制。密码保留在集群的 Secret 中。范围为单个 OpenSaola 集群时，指其 \
                 Middleware 中的 SASL 用户。"
            )
        }
        Scheme::Tls => text!(
            "For the TLS port, and x509 entries in ACLs.",
            "用于 TLS 端口和 ACL 中的 x509 条目。"
        ),
    },
    remove_warning: text!(
        "Backups and users lose what only this credential can read. A stored secret can't be \
         recovered.",
        "备份和用户将无法读取仅此凭据可读的内容。已保存的密码或私钥无法找回。"
    ),
    confirm_removal: text!("Remove credential", "移除凭据"),
    scheme: |scheme| match scheme {
        Scheme::Digest => text!("Digest", "digest"),
        Scheme::Sasl => text!("SASL", "SASL"),
        Scheme::Super => text!("Super-user", "集群自己的超级用户"),
        Scheme::Tls => text!("TLS certificates", "TLS 证书"),
    },
    name: text!("Name", "名称"),
    name_hint: text!(
        "As in the ACL, e.g. app. For TLS, any name.",
        "与 ACL 中一致，例如 app。TLS 证书可用任意名称。"
    ),
    password: text!("Password", "密码"),
    password_hint: text!("Stored encrypted, never shown again.", "加密保存，不会再次显示。"),
    certificates: text!("Certificates (PEM)", "证书（PEM）"),
    certificates_hint: text!(
        "The CA's certificate. If clients need a certificate, also that one and its key. Stored \
         encrypted, never shown again.",
        "CA 证书。如果客户端需要证书，还要粘贴该证书及其私钥。加密保存，不会再次显示。"
    ),
    scope: text!("Ensembles", "集群"),
    scope_hint: text!(
        "*, cluster, cluster/namespace or cluster/namespace/ensemble.",
        "*、cluster、cluster/namespace 或 cluster/namespace/ensemble。"
    ),
    used_for: text!("Used for", "用于"),
    used_for_hint: text!("Roles still apply.", "角色的限制仍然有效。"),
    users: |verb| match verb {
        Verb::ZnodeWrite => text!("people who may write znodes", "可以写入 znode 的人"),
        Verb::Admin => text!("administrators", "管理员"),
        _ => text!("people who may read znodes", "可以读取 znode 的人"),
    },
    add: text!("Add", "添加"),
    remove: text!("Remove", "移除"),
    actions: text!("Actions", "操作"),
    no_key: Explained {
        title: text!("Passwords can't be stored yet.", "目前无法保存密码。"),
        detail: text!(
            "Menagerie has no key to encrypt them. Create one with this command, and set \
             encryption_key_file to that file in its configuration. The super-user works without \
             it.",
            "Menagerie 没有用于加密的密钥。请用以下命令生成密钥，并在配置中将 encryption_key_file \
             指向该文件。超级用户不受影响。"
        ),
    },
};

const PROFILE: ProfileMessages = ProfileMessages {
    sessions: text!("Your web sessions", "你的网页会话"),
    sessions_note: text!("browsers signed in as you", "每个以你的身份登录的浏览器"),
    caption: text!("Web sessions, newest first", "网页会话，最新的在前"),
    since: text!("Signed in", "登录于"),
    from: text!("From", "来自"),
    expires: text!("Expires if idle", "闲置到期"),
    current: text!("this one", "当前会话"),
    end: text!("End", "结束"),
    actions: text!("Actions", "操作"),
    password: text!("Change password", "修改密码"),
    password_detail: text!(
        "Ends your sessions in other browsers.",
        "你在其他浏览器中的会话将结束。"
    ),
    old: text!("Current password", "当前密码"),
    new: text!("New password", "新密码"),
    new_hint: text!("At least 12 characters. Longer is stronger.", "至少 12 个字符。长度最重要。"),
    repeat: text!("New password again", "再次输入新密码"),
    submit: text!("Change", "修改"),
    submit_and_continue: text!("Save and continue", "保存并继续"),
    password_changed: text!("Your password is changed.", "密码已修改。"),
    email: text!("E-mail", "电子邮件"),
    email_status: |settings| match &settings.recipient {
        Some(address) => {
            message!("Mail about requests goes to {address}.", "有关申请的邮件将发送到 {address}。")
        }
        None if !settings.is_wanted => message!("You have turned mail off.", "你已关闭邮件通知。"),
        None => message!(
            "You get no mail until you enter an address in an allowed domain.",
            "填写属于允许域名的地址后，你才会收到邮件。"
        ),
    },
    email_hint: |settings| {
        let domains = list(&settings.allowed_domains);
        match settings.from_sign_in {
            Some(_) => message!(
                "Empty uses the address from your sign-in. Allowed domains: {domains}",
                "留空则使用登录时提供的地址。允许的域名：{domains}"
            ),
            None => message!("Allowed domains: {domains}", "允许的域名：{domains}"),
        }
    },
    wants_email: text!(
        "Tell me when a request waits for my approval, and when mine is decided",
        "有申请等待我审批，或我的申请有结果时通知我"
    ),
    save_email: text!("Save", "保存"),
};
