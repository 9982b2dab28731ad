use menagerie_model::{
    actions::security::{CertificateProblem, SecurityFact, SecurityField, SecurityStep},
    ensemble::security::CertificateSource,
};

use crate::security::SecurityMessages;

pub const SECURITY: SecurityMessages = SecurityMessages {
    label,
    hint: |field| match field {
        SecurityField::Tls => "用于 2281 端口上的客户端，以及成员之间。",
        SecurityField::TlsName => "位于集群所在的命名空间。Secret 需包含 tls.crt、tls.key 和 ca.crt。",
        SecurityField::Plaintext => "所有客户端都改用 TLS 后再关闭。",
        SecurityField::MemberSasl => "防止其他 Pod 冒充成员加入。",
        SecurityField::RequireSasl => "所有客户端都有用户后再设为必须。",
        _ => "多个名称用逗号分隔。每个用户的密码自动生成，保存在 Secret 中。",
    },
    choice: |field, value| match (field, value) {
        (_, "") => "跟随预设",
        (SecurityField::Tls, "menagerie") => "由 Menagerie 创建 CA",
        (SecurityField::Tls, "secret") => "使用 Secret 中的证书",
        (SecurityField::Tls, "issuer") => "使用 cert-manager 的 Issuer",
        (SecurityField::Tls, "cluster-issuer") => "使用 cert-manager 的 ClusterIssuer",
        (SecurityField::Plaintext, "yes") => "开放",
        (SecurityField::RequireSasl, "yes") => "必须",
        (SecurityField::RequireSasl, _) => "可选",
        (_, "yes") => "开启",
        _ => "关闭",
    },
    encryption: "加密",
    authentication: "认证",
    unfinished: "有一项变更尚未完成。",
    unfinished_note: "各成员目前可以正常协作。请完成该变更，或在下方选择其他值。",
    finish: "完成变更",
    expiry: |source, at| match source {
        CertificateSource::Menagerie => format!("证书将于 {at} 到期。Menagerie 会提前四个月续期。"),
        CertificateSource::Secret(name) => format!("证书将于 {at} 到期。请提前更新 Secret {name}，无需重启。"),
        _ => format!("证书将于 {at} 到期。由 cert-manager 续期，无需重启。"),
    },
    plaintext_clients: "未使用 TLS 的客户端",
    no_plaintext_clients: "目前没有客户端连接明文端口。定时任务等偶尔连接的客户端可能仍然需要它。",
    unknown_clients: |members| format!("无法获知 {members} 上的客户端。"),
    all_clients: "全部客户端",
    client_columns: ["客户端", "会话数"],
    users: "用户与密码",
    users_note: "停用旧密码之前，新旧密码均有效",
    user_columns: ["用户", "登录名与 Secret", "操作"],
    super_user_note: "连同 Menagerie 和成员的密码",
    old_password: "旧",
    rotate: "轮换",
    retire: "停用旧密码",
    remove: "删除",
    platform_user: |user| format!("SASL 用户 {user}"),
    platform_login: |is_accepted| match is_accepted {
        Some(true) => "一个成员刚刚接受了 Middleware 中的密码。",
        Some(false) => "一个成员刚刚拒绝了 Middleware 中的密码。只有软件包自带的 Operator 才会配置 SASL。",
        None => "没有成员响应，因此无法确定 Middleware 中的密码是否有效。",
    },
    default_password: "该密码是软件包公开的默认值。",
    read_password: "Menagerie 从不显示密码。读取方法：",
    use_password: "如需让 Menagerie 以该用户登录，请添加一个范围恰为此集群的超级用户凭据。",
    unfinished_rotation: "如果已有成员使用新密码提供服务，其余成员也会改用新密码；否则将恢复原密码。",
};

pub const fn label(field: SecurityField) -> &'static str {
    match field {
        SecurityField::Tls => "TLS 加密",
        SecurityField::TlsName => "Secret 或签发者的名称",
        SecurityField::Plaintext => "明文端口 2181",
        SecurityField::MemberSasl => "成员之间的 SASL",
        SecurityField::RequireSasl => "客户端的 SASL",
        SecurityField::AddUsers => "新增 SASL 用户",
        SecurityField::RemoveUsers => "要删除的用户",
        SecurityField::Rotate => "要轮换的密码",
        SecurityField::Retire => "要停用的密码",
    }
}

pub fn step(step: &SecurityStep) -> String {
    match step {
        SecurityStep::BeginRound { number, of, .. } => format!("第 {number} 轮，共 {of} 轮：写入 Pod 模板"),
        SecurityStep::CleanUp { .. } => "删除不再使用的密码和证书".into(),
        SecurityStep::WritePassword { restores: false } => "把新密码写入 Middleware".into(),
        SecurityStep::WritePassword { restores: true } => "在 Middleware 中恢复原密码".into(),
        SecurityStep::EndRotation => "删除保存新旧密码的 Secret".into(),
    }
}

pub const fn step_note(step: &SecurityStep) -> &'static str {
    match step {
        SecurityStep::BeginRound { .. } => "创建所需的密码和证书。新旧成员可以互相连接。",
        SecurityStep::CleanUp { .. } => "仅限 Menagerie 创建的对象。",
        SecurityStep::WritePassword { .. } => "Operator 可能自行替换 Pod。此后已接受该密码的成员不会再重启。",
        SecurityStep::EndRotation => "在每个成员都接受登录之后。",
    }
}

pub fn guard(fact: &SecurityFact) -> String {
    match fact {
        SecurityFact::Unsupported => "Menagerie 只为自己管理的集群配置 TLS 和 SASL。".into(),
        SecurityFact::PlatformOnly => "OpenSaola 的软件包只为其唯一用户的密码提供了参数。".into(),
        SecurityFact::PasswordNotAccepted { pods } => format!("{} 没有接受 Middleware 中的密码。", pods.join("、")),
        SecurityFact::NoOverlap => "每个成员重启后，旧密码即在该成员上失效。".into(),
        SecurityFact::RestoresPassword => "没有成员使用新密码提供服务，因此将恢复原密码。".into(),
        SecurityFact::FinishRotationFirst => "上一次轮换尚未完成。".into(),
        SecurityFact::Unreadable => "无法读取注解 menagerie.dev/security。".into(),
        SecurityFact::NoChange => "没有变更。".into(),
        SecurityFact::Rounds { count } => format!("此变更需要 {count} 轮重启。"),
        SecurityFact::PlaintextNeeded => "未开启 TLS 时，明文端口必须保持开放。".into(),
        SecurityFact::NoUsers => "至少有一个用户时才能强制使用 SASL。".into(),
        SecurityFact::TooManyUsers { limit } => format!("一个集群最多有 {limit} 个用户。"),
        SecurityFact::UnknownUser { user } => format!("用户 {user} 不存在。"),
        SecurityFact::RetireFirst { user } => format!("{user} 已有两个密码。"),
        SecurityFact::ClientsCannotHaveMoved => "所有已连接的客户端都将无法访问。".into(),
        SecurityFact::PlaintextCloses => "仍在使用明文端口的客户端将失去会话。".into(),
        SecurityFact::TlsPortCloses => "使用 TLS 的客户端将失去会话。".into(),
        SecurityFact::SaslBecomesRequired => "未使用 SASL 的客户端将失去会话。".into(),
        SecurityFact::PasswordsEnd { logins } => format!("以下登录名将失效：{}。", logins.join("、")),
        SecurityFact::AuthorityChanges => "成员将改用其他来源的证书。".into(),
        SecurityFact::SharedAuthority => "持有此 CA 签发的任意证书即可作为成员加入。".into(),
        SecurityFact::ForeignPolicy => "接管之前的 NetworkPolicy 可能会阻止 2281 端口。".into(),
        SecurityFact::StartScriptUnknown => "启动脚本缺失，或以无法识别的方式启动服务器。".into(),
        SecurityFact::ConfiguredElsewhere { setting } => format!("集群已有自己的 TLS 或 SASL 配置：{setting}。"),
        SecurityFact::NoCertManager => "此 Kubernetes 集群未安装 cert-manager。".into(),
        SecurityFact::Certificate { secret, problem } => match problem {
            CertificateProblem::NoSecret => format!("不存在包含 tls.crt 的 Secret {secret}。"),
            CertificateProblem::NotIssued(message) => format!("cert-manager 尚未签发证书 {secret}。原文：“{message}”"),
            CertificateProblem::Missing(key) => format!("Secret {secret} 中没有可用的 {key}。"),
            CertificateProblem::WrongKey => format!("Secret {secret} 中的私钥与证书不匹配。"),
            CertificateProblem::NotValidNow => format!("Secret {secret} 中的证书已过期或尚未生效。"),
            CertificateProblem::Untrusted => format!("Secret {secret} 中的证书不是由其 ca.crt 签发的。"),
            CertificateProblem::WrongUsage => format!("Secret {secret} 中的证书不能同时用于服务器和客户端。"),
        },
        SecurityFact::NamesMissing { names } => format!("证书未包含 {}。", names.join("、")),
    }
}

pub const fn guard_note(fact: &SecurityFact) -> &'static str {
    match fact {
        SecurityFact::Unsupported => "普通或由 Helm 创建的 StatefulSet 请先接管。由 Operator 管理的集群请修改其自身的对象。",
        SecurityFact::Unreadable => "它可能由更高版本的 Menagerie 写入。请使用该版本。",
        SecurityFact::Rounds { .. } => "每一轮都最后重启 Leader。中止后可以继续完成或撤回变更。",
        SecurityFact::RetireFirst { .. } => "请先让其客户端改用新密码，并停用旧密码。",
        SecurityFact::ClientsCannotHaveMoved => "请先开启 TLS 或添加用户，迁移客户端后再进行此变更。",
        SecurityFact::PlaintextCloses => "“安全”页面列出了当前连接的此类客户端。",
        SecurityFact::SaslBecomesRequired => "成员不会报告哪些客户端使用了 SASL。Digest 和证书不能代替 SASL。",
        SecurityFact::PasswordsEnd { .. } => "对应的 Secret 将在最后删除。仍在使用它们的客户端将失去会话。",
        SecurityFact::AuthorityChanges => "如果 CA 不同，开始之前客户端必须同时信任两个 CA。",
        SecurityFact::SharedAuthority => "成员之间不校验主机名。请同时开启成员之间的 SASL。",
        SecurityFact::ForeignPolicy => "关闭明文端口之前，请允许客户端和 Menagerie 访问该端口。",
        SecurityFact::ConfiguredElsewhere { .. } => "这些配置继续生效，Menagerie 不会将其与自己的配置合并。",
        SecurityFact::Certificate { problem: CertificateProblem::NoSecret, .. } => {
            "请在集群所在的命名空间中创建。如果由 cert-manager 签发，请查看同名 Certificate 的状态。"
        }
        SecurityFact::Certificate { problem: CertificateProblem::NotIssued(_), .. } => "请检查签发者以及对应的 CertificateRequest。",
        SecurityFact::Certificate { problem: CertificateProblem::WrongUsage, .. } => {
            "成员之间也会出示该证书，因此其扩展密钥用法需包含 serverAuth 和 clientAuth。"
        }
        SecurityFact::Certificate { .. } => "需要 X.509 v3 证书和未加密的 RSA 或 ECDSA 私钥，均为 PEM 格式。",
        SecurityFact::NamesMissing { .. } => "校验主机名的客户端必须使用证书中包含的名称连接。",
        SecurityFact::PlatformOnly => "TLS、更多用户以及新旧密码并存，都需要修改平台的闭源 Operator。",
        SecurityFact::PasswordNotAccepted { .. } => "只有软件包自带的 Operator 才会配置 SASL。如果手动改过密码，请先重启成员。",
        SecurityFact::NoOverlap => "软件包只有一个密码。以该用户登录的客户端可能丢失会话，并且需要改用新密码。",
        SecurityFact::FinishRotationFirst => "请在“安全”页面完成它，或提交一个不带任何字段的更改。",
        _ => "",
    }
}
