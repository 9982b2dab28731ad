use menagerie_model::{
    actions::security::{CertificateProblem, SecurityFact, SecurityField, SecurityStep},
    ensemble::security::CertificateSource,
};

use super::super::COMMA;
use crate::{
    actions::security::ClientColumns, actions::security::SecurityMessages,
    actions::security::UserColumns,
};

pub const SECURITY: SecurityMessages = SecurityMessages {
    label,
    hint: |field| match field {
        SecurityField::Tls => text!(
            "For clients on port 2281, and between members.",
            "用于 2281 端口上的客户端，以及成员之间。"
        ),
        SecurityField::TlsName => text!(
            "In the ensemble's namespace. A Secret needs tls.crt, tls.key and ca.crt.",
            "位于集群所在的命名空间。Secret 需包含 tls.crt、tls.key 和 ca.crt。"
        ),
        SecurityField::Plaintext => {
            text!("Close it once every client uses TLS.", "所有客户端都改用 TLS 后再关闭。")
        }
        SecurityField::MemberSasl => {
            text!("Keeps other pods from joining as a member.", "防止其他 Pod 冒充成员加入。")
        }
        SecurityField::RequireSasl => {
            text!("Require it once every client has a user.", "所有客户端都有用户后再设为必须。")
        }
        _ => text!(
            "Names separated by commas. Each gets a generated password in a Secret.",
            "多个名称用逗号分隔。每个用户的密码自动生成，保存在 Secret 中。"
        ),
    },
    choice: |field, value| match (field, value) {
        (_, "") => text!("As the preset", "跟随预设"),
        (SecurityField::Tls, "menagerie") => {
            text!("A CA that Menagerie creates", "由 Menagerie 创建 CA")
        }
        (SecurityField::Tls, "secret") => {
            text!("A certificate in a Secret", "使用 Secret 中的证书")
        }
        (SecurityField::Tls, "issuer") => {
            text!("A cert-manager Issuer", "使用 cert-manager 的 Issuer")
        }
        (SecurityField::Tls, "cluster-issuer") => {
            text!("A cert-manager ClusterIssuer", "使用 cert-manager 的 ClusterIssuer")
        }
        (SecurityField::Plaintext, "yes") => text!("Open", "开放"),
        (SecurityField::Plaintext, _) => text!("Closed", "关闭"),
        (SecurityField::RequireSasl, "yes") => text!("Required", "必须"),
        (SecurityField::RequireSasl, _) => text!("Optional", "可选"),
        (_, "yes") => text!("On", "开启"),
        _ => text!("Off", "关闭"),
    },
    encryption: text!("Encryption", "加密"),
    authentication: text!("Authentication", "认证"),
    unfinished: text!("A change is unfinished.", "有一项变更尚未完成。"),
    unfinished_note: text!(
        "The members work together as they are. Finish the change, or choose other values below.",
        "各成员目前可以正常协作。请完成该变更，或在下方选择其他值。"
    ),
    finish: text!("Finish the change", "完成变更"),
    expiry: |source, at| match source {
        CertificateSource::Menagerie => message!(
            "The certificate expires at {at}. Menagerie renews it four months earlier.",
            "证书将于 {at} 到期。Menagerie 会提前四个月续期。"
        ),
        CertificateSource::Secret(name) => {
            message!(
                "The certificate expires at {at}. Update the Secret {name} earlier; no restart is \
                 needed.",
                "证书将于 {at} 到期。请提前更新 Secret {name}，无需重启。"
            )
        }
        _ => message!(
            "The certificate expires at {at}. cert-manager renews it; no restart is needed.",
            "证书将于 {at} 到期。由 cert-manager 续期，无需重启。"
        ),
    },
    plaintext_clients: text!("Clients without TLS", "未使用 TLS 的客户端"),
    no_plaintext_clients: text!(
        "No client is connected to the plaintext port now. Clients that connect only at times, \
         such as jobs, may still need it.",
        "目前没有客户端连接明文端口。定时任务等偶尔连接的客户端可能仍然需要它。"
    ),
    unknown_clients: |members| {
        message!("The clients of {members} are unknown.", "无法获知 {members} 上的客户端。")
    },
    all_clients: text!("All clients", "全部客户端"),
    client_columns: ClientColumns {
        client: text!("Client", "客户端"),
        sessions: text!("Sessions", "会话数"),
    },
    users: text!("Users and passwords", "用户与密码"),
    no_own_users: text!("None for applications", "没有供应用使用的用户"),
    users_note: text!(
        "both passwords work until you retire the old one",
        "停用旧密码之前，新旧密码均有效"
    ),
    user_columns: UserColumns {
        user: text!("User", "用户"),
        logins: text!("Login and Secret", "登录名与 Secret"),
        buttons: text!("Actions", "操作"),
    },
    super_user_note: text!(
        "With Menagerie's and the members' passwords",
        "连同 Menagerie 和成员的密码"
    ),
    old_password: text!("old", "旧"),
    rotate: text!("Rotate", "轮换"),
    retire: text!("Retire old password", "停用旧密码"),
    remove: text!("Remove", "删除"),
    platform_user: |user| message!("SASL user {user}", "SASL 用户 {user}"),
    platform_login: |is_accepted| match is_accepted {
        Some(true) => text!(
            "A member has just accepted the password in the Middleware.",
            "一个成员刚刚接受了 Middleware 中的密码。"
        ),
        Some(false) => {
            text!(
                "A member has just refused the password in the Middleware. Only the operator that \
                 comes with the package sets up SASL.",
                "一个成员刚刚拒绝了 Middleware 中的密码。只有软件包自带的 Operator 才会配置 SASL。"
            )
        }
        None => text!(
            "No member answered, so it is unknown whether the password in the Middleware works.",
            "没有成员响应，因此无法确定 Middleware 中的密码是否有效。"
        ),
    },
    default_password: text!(
        "The password is the package's public default.",
        "该密码是软件包公开的默认值。"
    ),
    read_password: text!(
        "Menagerie never shows a password. To read it:",
        "Menagerie 从不显示密码。读取方法："
    ),
    use_password: text!(
        "To have Menagerie sign in as this user, add a super-user credential for exactly this \
         ensemble under Access.",
        "如需让 Menagerie 以该用户登录，请添加一个范围恰为此集群的超级用户凭据。"
    ),
    unfinished_rotation: text!(
        "If a member serves with the new password, the others get it too. Otherwise the previous \
         one is restored.",
        "如果已有成员使用新密码提供服务，其余成员也会改用新密码；否则将恢复原密码。"
    ),
};

pub const fn label(field: SecurityField) -> &'static str {
    match field {
        SecurityField::Tls => text!("TLS", "TLS 加密"),
        SecurityField::TlsName => text!("Name of the Secret or issuer", "Secret 或签发者的名称"),
        SecurityField::Plaintext => text!("Plaintext port 2181", "明文端口 2181"),
        SecurityField::MemberSasl => text!("SASL between members", "成员之间的 SASL"),
        SecurityField::RequireSasl => text!("SASL for clients", "客户端的 SASL"),
        SecurityField::AddUsers => text!("New SASL users", "新增 SASL 用户"),
        SecurityField::RemoveUsers => text!("Users to remove", "要删除的用户"),
        SecurityField::Rotate => text!("Passwords to rotate", "要轮换的密码"),
        SecurityField::Retire => text!("Passwords to retire", "要停用的密码"),
    }
}

pub fn step(step: &SecurityStep) -> String {
    match step {
        SecurityStep::BeginRound { number, of, .. } => {
            message!(
                "Round {number} of {of}: write the pod template",
                "第 {number} 轮，共 {of} 轮：写入 Pod 模板"
            )
        }
        SecurityStep::CloseRoot => message!(
            "Close / and /zookeeper/quota to new children",
            "禁止在 / 和 /zookeeper/quota 下新建子节点"
        ),
        SecurityStep::CleanUp { .. } => {
            message!("Delete unused passwords and certificates", "删除不再使用的密码和证书")
        }
        SecurityStep::WritePassword { restores: false } => {
            message!("Write the new password to the Middleware", "把新密码写入 Middleware")
        }
        SecurityStep::WritePassword { restores: true } => {
            message!(
                "Restore the previous password in the Middleware",
                "在 Middleware 中恢复原密码"
            )
        }
        SecurityStep::EndRotation => {
            message!("Delete the Secret with both passwords", "删除保存新旧密码的 Secret")
        }
    }
}

pub const fn step_note(step: &SecurityStep) -> &'static str {
    match step {
        SecurityStep::BeginRound { .. } => {
            text!(
                "Creates the passwords and certificates that it needs. Old and new members can \
                 connect to each other.",
                "创建所需的密码和证书。新旧成员可以互相连接。"
            )
        }
        SecurityStep::CloseRoot => text!(
            "Users that their ACLs name keep their permissions.",
            "ACL 中列出的用户保留其权限。"
        ),
        SecurityStep::CleanUp { .. } => {
            text!("Only objects created by Menagerie.", "仅限 Menagerie 创建的对象。")
        }
        SecurityStep::WritePassword { .. } => {
            text!(
                "The operator may replace the pods itself. Members that then accept the password \
                 aren't restarted.",
                "Operator 可能自行替换 Pod。此后已接受该密码的成员不会再重启。"
            )
        }
        SecurityStep::EndRotation => {
            text!("Once every member has accepted a login.", "在每个成员都接受登录之后。")
        }
    }
}

pub fn guard(fact: &SecurityFact) -> String {
    match fact {
        SecurityFact::Unsupported => {
            message!(
                "Menagerie sets up TLS and SASL only for its own ensembles.",
                "Menagerie 只为自己管理的集群配置 TLS 和 SASL。"
            )
        }
        SecurityFact::Unreadable => {
            message!(
                "The annotation menagerie.dev/security is unreadable.",
                "无法读取注解 menagerie.dev/security。"
            )
        }
        SecurityFact::NoChange => message!("No changes.", "没有变更。"),
        SecurityFact::Rounds { count: rounds } => {
            message!(
                "The change takes {} of restarts.",
                "此变更需要 {}重启。",
                count!(*rounds, ["round", "rounds"], ["轮"])
            )
        }
        SecurityFact::PlaintextNeeded => {
            message!(
                "Without TLS, the plaintext port must stay open.",
                "未开启 TLS 时，明文端口必须保持开放。"
            )
        }
        SecurityFact::NoUsers => message!(
            "SASL can be required only while there is a user.",
            "至少有一个用户时才能强制使用 SASL。"
        ),
        SecurityFact::TooManyUsers { limit } => message!(
            "An ensemble can have at most {limit} users.",
            "一个集群最多有 {limit} 个用户。"
        ),
        SecurityFact::UnknownUser { user } => {
            message!("There is no user {user}.", "用户 {user} 不存在。")
        }
        SecurityFact::RetireFirst { user } => {
            message!("{user} has two passwords already.", "{user} 已有两个密码。")
        }
        SecurityFact::TenantSecretOutdated { tenant } => {
            message!(
                "The Secret of {tenant} may still have the older password.",
                "{tenant} 的 Secret 中可能仍是旧密码。"
            )
        }
        SecurityFact::TenantsNeedIsolation => message!(
            "An ensemble that has logins for tenants must require SASL and enforce quotas.",
            "带有租户账号的集群必须要求 SASL 并强制执行配额。"
        ),
        SecurityFact::ClientsCannotHaveMoved => {
            message!(
                "Every connected client would be locked out.",
                "所有已连接的客户端都将无法访问。"
            )
        }
        SecurityFact::PlaintextCloses => {
            message!(
                "Clients that still use the plaintext port lose their sessions.",
                "仍在使用明文端口的客户端将失去会话。"
            )
        }
        SecurityFact::TlsPortCloses => {
            message!("Clients that use TLS lose their sessions.", "使用 TLS 的客户端将失去会话。")
        }
        SecurityFact::SaslBecomesRequired => message!(
            "Clients without SASL lose their sessions.",
            "未使用 SASL 的客户端将失去会话。"
        ),
        SecurityFact::PasswordsEnd { logins } => {
            message!("These logins stop working: {}.", "以下登录名将失效：{}。", logins.join(COMMA))
        }
        SecurityFact::AuthorityChanges => message!(
            "The members get a certificate from another source.",
            "成员将改用其他来源的证书。"
        ),
        SecurityFact::SharedAuthority => {
            message!(
                "Any certificate from this CA is enough to join as a member.",
                "持有此 CA 签发的任意证书即可作为成员加入。"
            )
        }
        SecurityFact::ForeignPolicy => {
            message!(
                "A NetworkPolicy from before the adoption can block port 2281.",
                "接管之前的 NetworkPolicy 可能会阻止 2281 端口。"
            )
        }
        SecurityFact::StartScriptUnknown => {
            message!(
                "The start script is missing, or starts the server in an unknown way.",
                "启动脚本缺失，或以无法识别的方式启动服务器。"
            )
        }
        SecurityFact::ConfiguredElsewhere { setting } => {
            message!(
                "The ensemble has TLS or SASL settings of its own: {setting}.",
                "集群已有自己的 TLS 或 SASL 配置：{setting}。"
            )
        }
        SecurityFact::NoCertManager => {
            message!(
                "cert-manager isn't installed in this cluster.",
                "此 Kubernetes 集群未安装 cert-manager。"
            )
        }
        SecurityFact::Certificate { secret, problem } => match problem {
            CertificateProblem::NoSecret => {
                message!(
                    "There is no Secret {secret} with a tls.crt.",
                    "不存在包含 tls.crt 的 Secret {secret}。"
                )
            }
            CertificateProblem::NotIssued(message) => message!(
                "cert-manager hasn't issued the certificate {secret}: “{message}”",
                "cert-manager 尚未签发证书 {secret}。原文：“{message}”"
            ),
            CertificateProblem::Missing(key) => {
                message!(
                    "The Secret {secret} has no usable {key}.",
                    "Secret {secret} 中没有可用的 {key}。"
                )
            }
            CertificateProblem::WrongKey => {
                message!(
                    "The key in the Secret {secret} doesn't fit its certificate.",
                    "Secret {secret} 中的私钥与证书不匹配。"
                )
            }
            CertificateProblem::NotValidNow => message!(
                "The certificate in the Secret {secret} has expired, or isn't valid yet.",
                "Secret {secret} 中的证书已过期或尚未生效。"
            ),
            CertificateProblem::Untrusted => message!(
                "The certificate in the Secret {secret} wasn't issued by its ca.crt.",
                "Secret {secret} 中的证书不是由其 ca.crt 签发的。"
            ),
            CertificateProblem::WrongUsage => message!(
                "The certificate in the Secret {secret} isn't for both servers and clients.",
                "Secret {secret} 中的证书不能同时用于服务器和客户端。"
            ),
        },
        SecurityFact::NamesMissing { names } => {
            message!(
                "The certificate doesn't name {}.",
                "证书未包含 {}。",
                names.join(text!(" or ", "、"))
            )
        }
        SecurityFact::PlatformOnly => message!(
            "OpenSaola's package has a parameter only for the password of its one user.",
            "OpenSaola 的软件包只为其唯一用户的密码提供了参数。"
        ),
        SecurityFact::PasswordNotAccepted { pods } => {
            message!(
                "The password in the Middleware wasn't accepted by {}.",
                "{} 没有接受 Middleware 中的密码。",
                pods.join(COMMA)
            )
        }
        SecurityFact::NoOverlap => {
            message!(
                "The old password stops working on each member as it restarts.",
                "每个成员重启后，旧密码即在该成员上失效。"
            )
        }
        SecurityFact::RestoresPassword => message!(
            "No member serves with the new password, so the previous one is restored.",
            "没有成员使用新密码提供服务，因此将恢复原密码。"
        ),
        SecurityFact::FinishRotationFirst => {
            message!("An earlier rotation is unfinished.", "上一次轮换尚未完成。")
        }
    }
}

pub const fn guard_note(fact: &SecurityFact) -> Option<&'static str> {
    Some(match fact {
        SecurityFact::Unsupported => text!(
            "Adopt a plain or Helm-made StatefulSet first. For an operator's ensemble, change its \
             own object.",
            "普通或由 Helm 创建的 StatefulSet 请先接管。由 Operator 管理的集群请修改其自身的对象。"
        ),
        SecurityFact::Unreadable => text!(
            "A later release of Menagerie may have written it. Use that release.",
            "它可能由更高版本的 Menagerie 写入。请使用该版本。"
        ),
        SecurityFact::Rounds { .. } => text!(
            "Each restarts the leader last. After an abort you can finish or reverse the change.",
            "每一轮都最后重启 Leader。中止后可以继续完成或撤回变更。"
        ),
        SecurityFact::TenantSecretOutdated { .. } => text!(
            "Menagerie replaces it once every member accepts the newer one, or reports a finding. \
             Restart the tenant's clients after that.",
            "所有成员都接受新密码后，Menagerie 会替换它，否则会报告问题。\
             替换后请重启该租户的客户端。"
        ),
        SecurityFact::RetireFirst { .. } => {
            text!(
                "Move its clients to the newer password, and retire the old one first.",
                "请先让其客户端改用新密码，并停用旧密码。"
            )
        }
        SecurityFact::ClientsCannotHaveMoved => text!(
            "First turn on TLS or add the users. Move the clients, and then make this change.",
            "请先开启 TLS 或添加用户，迁移客户端后再进行此变更。"
        ),
        SecurityFact::PlaintextCloses => {
            text!(
                "The Security page lists those that are connected now.",
                "“安全”页面列出了当前连接的此类客户端。"
            )
        }
        SecurityFact::SaslBecomesRequired => text!(
            "Members don't report which clients use SASL. Digest and certificates don't count.",
            "成员不会报告哪些客户端使用了 SASL。Digest 和证书不能代替 SASL。"
        ),
        SecurityFact::PasswordsEnd { .. } => text!(
            "Their Secrets are deleted at the end. Clients that still use them lose their \
             sessions.",
            "对应的 Secret 将在最后删除。仍在使用它们的客户端将失去会话。"
        ),
        SecurityFact::AuthorityChanges => {
            text!(
                "If its CA differs, clients must trust both CAs before you start.",
                "如果 CA 不同，开始之前客户端必须同时信任两个 CA。"
            )
        }
        SecurityFact::SharedAuthority => text!(
            "Members don't check each other's host names. Turn on SASL between members too.",
            "成员之间不校验主机名。请同时开启成员之间的 SASL。"
        ),
        SecurityFact::ForeignPolicy => text!(
            "Admit the clients and Menagerie to that port before you close the plaintext port.",
            "关闭明文端口之前，请允许客户端和 Menagerie 访问该端口。"
        ),
        SecurityFact::ConfiguredElsewhere { .. } => text!(
            "They stay in effect, and Menagerie doesn't combine them with its own.",
            "这些配置继续生效，Menagerie 不会将其与自己的配置合并。"
        ),
        SecurityFact::Certificate { problem: CertificateProblem::NoSecret, .. } => {
            text!(
                "Create it in the ensemble's namespace. If cert-manager issues it, see the status \
                 of the Certificate with that name.",
                "请在集群所在的命名空间中创建。如果由 cert-manager 签发，请查看同名 Certificate \
                 的状态。"
            )
        }
        SecurityFact::Certificate { problem: CertificateProblem::NotIssued(_), .. } => {
            text!(
                "Check the issuer, and the CertificateRequest that has this name.",
                "请检查签发者以及对应的 CertificateRequest。"
            )
        }
        SecurityFact::Certificate { problem: CertificateProblem::WrongUsage, .. } => {
            text!(
                "Members also present it to each other, so its extended key usage needs serverAuth \
                 and clientAuth.",
                "成员之间也会出示该证书，因此其扩展密钥用法需包含 serverAuth 和 clientAuth。"
            )
        }
        SecurityFact::Certificate { .. } => text!(
            "It needs X.509 v3 certificates and an unencrypted RSA or ECDSA key, all as PEM.",
            "需要 X.509 v3 证书和未加密的 RSA 或 ECDSA 私钥，均为 PEM 格式。"
        ),
        SecurityFact::NamesMissing { .. } => {
            text!(
                "Clients that check host names must connect by a name that it has.",
                "校验主机名的客户端必须使用证书中包含的名称连接。"
            )
        }
        SecurityFact::PlatformOnly => {
            text!(
                "TLS, further users and two valid passwords at once would need changes to the \
                 platform's closed operator.",
                "TLS、更多用户以及新旧密码并存，都需要修改平台的闭源 Operator。"
            )
        }
        SecurityFact::PasswordNotAccepted { .. } => {
            text!(
                "Only the operator that comes with the package sets up SASL. If the password was \
                 changed by hand, restart the members first.",
                "只有软件包自带的 Operator 才会配置 SASL。如果手动改过密码，请先重启成员。"
            )
        }
        SecurityFact::NoOverlap => {
            text!(
                "The package has only one password. Clients that sign in as this user can lose \
                 their sessions, and need the new one.",
                "软件包只有一个密码。以该用户登录的客户端可能丢失会话，并且需要改用新密码。"
            )
        }
        SecurityFact::FinishRotationFirst => text!(
            "Finish it on the Security page, or with a change that has no fields.",
            "请在“安全”页面完成它，或提交一个不带任何字段的更改。"
        ),
        _ => return None,
    })
}
