//! Messages about invalid fields of a form.

use menagerie_model::{
    access::PemError,
    actions::{
        bulk::BulkError, create::platform::MissingPrerequisite, pod_template::PodKey,
        settings::SettingError, size::SizeError,
    },
    form_field::{Field, FieldError},
    name::LabelError,
    znodes::{MAX_PATH_BYTES, MAX_PATH_DEPTH, PathError},
};
use menagerie_view::requests::bulk::form::MAX_ENSEMBLES;

use super::super::{
    actions::{configure::CONFIGURE, node, pod_template::POD_TEMPLATE, security},
    clusters::CLUSTERS,
    count,
    self_service::policy::POLICY,
    znodes::input_error,
};
use crate::problem::delete_command;

pub fn path_error(error: PathError) -> String {
    match error {
        PathError::NotAbsolute => message!("It must start with “/”.", "必须以“/”开头。"),
        PathError::TrailingSlash => message!("It must not end with “/”.", "不能以“/”结尾。"),
        PathError::EmptyOrRelativePart => {
            message!("No part of it may be empty, “.” or “..”.", "任何一段都不能为空、“.”或“..”。")
        }
        PathError::TooLong => message!(
            "It may have at most {MAX_PATH_DEPTH} levels and {MAX_PATH_BYTES} bytes.",
            "最多 {MAX_PATH_DEPTH} 层、{MAX_PATH_BYTES} 字节。"
        ),
        PathError::TooLongForItsDepth => message!(
            "Its length times its number of levels may be at most 16 MiB.",
            "其长度与层数的乘积最多为 16 MiB。"
        ),
        PathError::Character(c) => message!(
            "ZooKeeper refuses the character U+{:04X}.",
            "ZooKeeper 不接受字符 U+{:04X}。",
            u32::from(c)
        ),
    }
}

pub(super) fn field_error(field: Field, error: &FieldError) -> String {
    match error {
        FieldError::Setting(cause) => setting_error(field, cause),
        FieldError::TooMany { limit } => {
            message!(
                "You have {limit} already, which is the limit. Remove one first.",
                "已达到 {limit} 个的上限。请先删除一个。"
            )
        }
        FieldError::Znode(cause) => input_error::describe_error(cause),
        FieldError::Address(cause) => super::super::addresses::error(cause),
        FieldError::Connection(cause) => (CLUSTERS.error)(cause),
        FieldError::Policy(cause) => (POLICY.error)(cause),
        FieldError::Bulk(BulkError::SelectionSize) => {
            message!(
                "Select 1 to {MAX_ENSEMBLES} ensembles.",
                "请选择 1 至 {MAX_ENSEMBLES} 个集群。"
            )
        }
        FieldError::Bulk(BulkError::NotAnEnsemble { value }) => message!(
            "“{value}” isn't an ensemble. Enter cluster/namespace/name.",
            "“{value}”不是集群。请按 cluster/namespace/name 的格式输入。"
        ),
        FieldError::Bulk(BulkError::Blocked { ensemble }) => {
            message!(
                "The plan for {ensemble} is blocked. Fix what it reports, or leave the ensemble \
                 out.",
                "{ensemble} 的计划被阻止。请解决计划中指出的问题，或不选此集群。"
            )
        }
        FieldError::Bulk(BulkError::NothingToChange) => {
            message!(
                "Every selected ensemble has this version or these settings already.",
                "所选集群均已是此版本或已有这些配置。"
            )
        }
        FieldError::Pod(cause) => (POD_TEMPLATE.error)(cause),
        FieldError::Security(fact) => security::guard(fact),
        FieldError::InSetting { key, error } => {
            message!("{}: {}", "{}：{}", key.key(), (CONFIGURE.error)(*key, error))
        }
        FieldError::Reserved { value } => message!(
            "“{value}” is reserved. Choose another name.",
            "“{value}”是保留名称，请换一个。"
        ),
        FieldError::AlsoRemoved { value } => {
            message!(
                "“{value}” is also to be removed. For a new password, rotate it.",
                "“{value}”同时在删除之列。如需新密码，请使用轮换。"
            )
        }
        FieldError::NeedsOwnDriver => {
            message!(
                "Only ensembles that Menagerie runs itself support this.",
                "仅 Menagerie 自己运行的集群支持此项。"
            )
        }
        FieldError::AtMost { limit } => {
            message!("At most {limit} are possible.", "最多 {limit} 个。")
        }
        FieldError::Missing if field == Field::Reason => {
            message!("Enter a reason; the audit log keeps it.", "请说明原因；审计会保存。")
        }
        FieldError::Missing => message!("Required.", "请填写。"),
        FieldError::Label(LabelError::Empty) => message!("Required.", "请填写。"),
        FieldError::Label(LabelError::TooLong { limit }) => {
            message!("At most {limit} characters.", "最多 {limit} 个字符。")
        }
        FieldError::Label(LabelError::Character(c)) => {
            message!(
                "“{c}” is not allowed; use a–z, 0–9 and “-”.",
                "不允许“{c}”；请使用 a–z、0–9 和“-”。"
            )
        }
        FieldError::Label(LabelError::LetterFirst) => {
            message!("Start with a letter.", "请以字母开头。")
        }
        FieldError::Label(LabelError::LeadingOrTrailingHyphen) => {
            message!("Start and end with a letter or a digit.", "请以字母或数字开头和结尾。")
        }
        FieldError::NoOperator { .. } => {
            message!(
                "Its operator is not installed on that cluster.",
                "该 Kubernetes 集群没有安装其 Operator。"
            )
        }
        FieldError::Platform { missing: MissingPrerequisite::Platform } => {
            message!(
                "OpenSaola is not installed on that cluster.",
                "该 Kubernetes 集群没有安装 OpenSaola。"
            )
        }
        FieldError::Platform { missing: MissingPrerequisite::Package } => message!(
            "No ZooKeeper package is enabled on that cluster. Publish one first.",
            "该 Kubernetes 集群没有启用的 ZooKeeper 软件包。请先发布一个。"
        ),
        FieldError::Platform { missing: MissingPrerequisite::Operator } => message!(
            "No MiddlewareOperator for ZooKeeper is ready on that cluster. Create one first.",
            "该 Kubernetes 集群没有就绪的 ZooKeeper MiddlewareOperator。请先创建一个。"
        ),
        FieldError::NotText { value } => {
            message!(
                "OpenSaola would read “{value}” as a number or boolean. Start with a letter, and \
                 avoid words like “true” or “no”.",
                "OpenSaola 会把“{value}”读成数字或真假值。请以字母开头，\
                 且不要用“true”或“no”这样的词。"
            )
        }
        FieldError::NotAnImagePart { value } if field == Field::Repository => {
            message!(
                "“{value}” is not a registry. Enter a host, optionally with a port, e.g. \
                 registry.example:443.",
                "“{value}”不是镜像仓库；请写主机名，可带端口，例如 registry.example:443。"
            )
        }
        FieldError::NotAnImagePart { value } => {
            message!(
                "“{value}” is not a valid project. Use a–z, 0–9, “.”, “_” and “-”, with “/” \
                 between parts.",
                "“{value}”不是项目；请使用 a–z、0–9、“.”、“_”和“-”，各部分之间用“/”。"
            )
        }
        FieldError::NotOffered { value } if value.is_empty() => {
            message!("Choose one.", "请选择一个。")
        }
        FieldError::NotOffered { value } => {
            message!("“{value}” is not available.", "没有“{value}”这个选项。")
        }
        FieldError::Members(size) => size_error(*size).into(),
        FieldError::NotAQuantity { value } => message!(
            "“{value}” is not a Kubernetes quantity, e.g. {}.",
            "“{value}”不是数量；请按 Kubernetes 的写法，例如 {}。",
            example(field)
        ),
        FieldError::TooSmall { min } => {
            message!("A member needs at least {min}.", "一个成员至少需要 {min}。")
        }
        FieldError::HeapTooLarge { max_mb } => {
            message!(
                "The JVM needs memory beyond its heap. Use at most {max_mb} MiB.",
                "JVM 在堆之外还需要空间。最多 {max_mb} MiB。"
            )
        }
        FieldError::NotANumber { value } => {
            message!("“{value}” is not a whole number.", "“{value}”不是整数。")
        }
        FieldError::NotAScope { value } => {
            message!(
                "“{value}” is not a scope. Use *, cluster, cluster/namespace or \
                 cluster/namespace/ensemble.",
                "“{value}”不是范围；请写 *、cluster、cluster/namespace 或 \
                 cluster/namespace/ensemble。"
            )
        }
        FieldError::NoSuchCluster { value, suggestion: Some(suggestion) } => {
            message!(
                "There is no cluster “{value}”. Did you mean {suggestion}?",
                "没有名为“{value}”的 Kubernetes 集群。是否指 {suggestion}？"
            )
        }
        FieldError::NoSuchCluster { value, suggestion: None } => {
            message!("There is no cluster “{value}”.", "没有名为“{value}”的 Kubernetes 集群。")
        }
        FieldError::OutOfBounds { min, max } => {
            message!("Between {min} and {max}.", "应在 {min} 与 {max} 之间。")
        }
        FieldError::TooShort { min } => {
            message!("At least {min} characters.", "至少 {min} 个字符。")
        }
        FieldError::NotASelector => {
            message!(
                "Write labels like team=orders,tier!=test.",
                "请按 team=orders,tier!=test 的格式填写标签。"
            )
        }
        FieldError::NoLimit => message!(
            "This rule has no number. Leave the limit empty.",
            "该规则没有数值，阈值请留空。"
        ),
        FieldError::ScopeTooNarrow => message!(
            "This rule applies to a whole cluster, or to Menagerie itself. Widen the scope and use \
             no labels.",
            "该规则针对整个 Kubernetes 集群或 Menagerie 自身。请扩大范围，且不要填写标签。"
        ),
        FieldError::NotALocalTime { value } => {
            message!(
                "“{value}” is not a date and time like 2027-01-09T22:00.",
                "“{value}”不是形如 2027-01-09T22:00 的日期和时间。"
            )
        }
        FieldError::AmbiguousLocalTime => message!(
            "A clock change skips or repeats this time. Choose another time, or enter it in UTC.",
            "夏令时切换会跳过或重复这个时间。请选择其他时间，或按 UTC 填写。"
        ),
        FieldError::Receiver(error) => (super::super::alerts::receivers::RECEIVERS.error)(error),
        FieldError::Onboarding(error) => super::super::self_service::onboarding::error(error),
        FieldError::NoColon => message!("“:” is not allowed in a name.", "名称中不能有“:”。"),
        FieldError::PathNotAllowed => {
            message!(
                "A credential is for whole ensembles. Leave out the path.",
                "凭据适用于整个集群。请去掉路径。"
            )
        }
        FieldError::NotRepeated => message!(
            "The two entries differ. Enter the new password twice.",
            "两次输入不一致。请输入两遍新密码。"
        ),
        FieldError::Unchanged => {
            message!("Choose another one than you were given.", "请选择与收到的密码不同的新密码。")
        }
        FieldError::NoEncryptionKey => message!(
            "Menagerie has no key to encrypt it with. Set encryption_key_file in its \
             configuration.",
            "Menagerie 没有用于加密的密钥。请在配置中设置 encryption_key_file。"
        ),
        FieldError::Pem(cause) => match cause {
            PemError::NoAuthority => text!(
                "The CA's certificate is missing. Paste it as PEM, with its BEGIN and END lines.",
                "缺少 CA 证书。请以 PEM 格式粘贴，包括 BEGIN 和 END 行。"
            ),
            PemError::EncryptedKey => text!(
                "The key has a password. Remove it first, for example with openssl pkey.",
                "私钥带有密码。请先移除，例如使用 openssl pkey。"
            ),
            PemError::BadKey => text!(
                "The key can't be read. It must be a PEM key of type RSA, EC or Ed25519.",
                "无法读取私钥。必须是 RSA、EC 或 Ed25519 类型的 PEM 私钥。"
            ),
            PemError::OtherKey => text!(
                "The client certificate for this key is missing.",
                "缺少与此私钥对应的客户端证书。"
            ),
        }
        .into(),
        FieldError::StartOutOfRange { max_days } => {
            message!(
                "Enter a time in the future, at most {max_days} days ahead.",
                "请输入未来 {max_days} 天以内的时间。"
            )
        }
        FieldError::ScheduledEmergency => message!(
            "An emergency can't be scheduled. Remove the emergency reason or the start time.",
            "紧急变更不能预约。请去掉紧急原因或开始时间。"
        ),
        FieldError::TooLong { limit } => {
            message!("At most {limit} characters.", "最多 {limit} 个字符。")
        }
        FieldError::NameMismatch { name } => message!(
            "The name does not match. Type “{name}”.",
            "请输入其名称“{name}”，以免误操作。"
        ),
        FieldError::NotADuration => {
            message!(
                "Enter a duration from 1m to 365d, such as 30m, 2h or 7d.",
                "请输入 1m 到 365d 之间的时长，例如 30m、2h 或 7d。"
            )
        }
        FieldError::AlreadyGranted => message!(
            "You already have these permissions, and they don't expire.",
            "你已长期拥有这些权限。"
        ),
        FieldError::NotGranted => {
            message!("You don't have permission there.", "你的角色不覆盖那里。")
        }
        FieldError::OtherNamespace { only } => message!(
            "On this cluster, Menagerie manages only the namespace {only}.",
            "Menagerie 在该 Kubernetes 集群中只管理命名空间 {only}。"
        ),
        FieldError::NoNode { fit } => node::fit(fit),
        FieldError::TooFewTopologyDomains { members, available, zones } => {
            node::anti_affinity(*members, Some(*available), *zones)
        }
        FieldError::LeftBehind { namespace, objects } => message!(
            "An earlier ensemble of this name left {}. Choose another name, or delete them with \
             their data: {}",
            "同名的旧集群留下了 {}。请另选名称，或连同其数据一起删除：{}",
            count::objects(objects.len() as u64),
            delete_command(namespace, objects)
        ),
        FieldError::VolumesRetained { volumes } => message!(
            "A deleted ensemble of this name left {}. Choose another name, or reuse or delete them \
             on the page Other objects.",
            "已删除的同名集群留下了 {}。请另选名称，或在“其他对象”页面重用或删除它们。",
            count::volumes(*volumes)
        ),
        FieldError::RetainedSizeMismatch { members: Some(members) } => {
            message!("The kept volumes need {}.", "保留的卷需要 {}。", count::members(*members))
        }
        FieldError::RetainedSizeMismatch { members: None } => {
            message!(
                "The kept volumes are incomplete and can't be reused.",
                "保留的卷不完整，无法重用。"
            )
        }
        FieldError::RetainedDriverMismatch => {
            message!(
                "The kept volumes were written by servers that are run another way.",
                "保留的卷由以其他方式运行的服务器写入。"
            )
        }
        FieldError::Taken { by } => message!(
            "{by} already has this name. Choose another.",
            "{by} 已占用该名称。请另选一个。"
        ),
    }
}

fn setting_error(field: Field, cause: &SettingError) -> String {
    match field {
        Field::Setting(key) => (CONFIGURE.error)(key, cause),
        _ => message!("This value is not valid.", "此值无效。"),
    }
}

pub const fn size_error(error: SizeError) -> &'static str {
    match error {
        SizeError::NotANumber => {
            text!(
                "Not a valid number of voters. Choose 1, 3, 5, 7 or 9.",
                "这不是投票成员数。请选择 1、3、5、7 或 9。"
            )
        }
        SizeError::TooFew => {
            text!(
                "An ensemble has at least 1 voter. Choose 1, 3, 5, 7 or 9.",
                "集群至少有 1 个投票成员。请选择 1、3、5、7 或 9。"
            )
        }
        SizeError::TooMany => text!(
            "More than 9 voters make writes slower, not safer. Choose 1, 3, 5, 7 or 9.",
            "超过 9 个投票成员只会使写入变慢，并不更安全。请选择 1、3、5、7 或 9。"
        ),
        SizeError::Even => text!(
            "An even number tolerates no more failures than one voter less. Choose 1, 3, 5, 7 or \
             9.",
            "偶数个投票成员能承受的故障并不比少一个时多。请选择 1、3、5、7 或 9。"
        ),
        SizeError::Same => text!("Already that size.", "现在就是这个数目。"),
    }
}

const fn example(field: Field) -> &'static str {
    match field {
        Field::Cpu | Field::Pod(PodKey::Cpu) => text!("500m or 2", "500m 或 2"),
        _ => text!("512Mi or 10Gi", "512Mi 或 10Gi"),
    }
}
