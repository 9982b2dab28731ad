use menagerie_model::opensaola::{PackageErrorKind, TemplateError};

use crate::number::bytes;

pub fn describe(error: &PackageErrorKind) -> String {
    match error {
        PackageErrorKind::Unreadable { reason } => message!(
            "Not a valid tar archive (plain, gzip or zstd): {reason}.",
            "它不是 tar（可用 gzip 或 zstd 压缩），或已损坏：{reason}。"
        ),
        PackageErrorKind::TooLarge { max } => {
            message!("Larger than {} when unpacked.", "解压后超过 {}。", bytes(*max))
        }
        PackageErrorKind::TooManyFiles { max } => {
            message!("More than {max} files.", "文件超过 {max} 个。")
        }
        PackageErrorKind::TooLargeForASecret { max } => {
            message!(
                "Larger than {} when compressed, too large for a Secret.",
                "压缩后超过 {}，放不进 Secret。",
                bytes(*max as u64)
            )
        }
        PackageErrorKind::Path => {
            message!("The path points outside the package.", "路径指向软件包之外。")
        }
        PackageErrorKind::NotAFile => {
            message!("Links and devices are not allowed.", "它是链接或设备。软件包只能有普通文件。")
        }
        PackageErrorKind::Missing => message!("Missing.", "它不存在。"),
        PackageErrorKind::NotText => message!("Not UTF-8.", "它不是 UTF-8。"),
        PackageErrorKind::NotYaml { reason } => {
            message!("Not a single YAML document: {reason}", "它不是单个 YAML 文档：{reason}")
        }
        PackageErrorKind::Field { field, expected: example } => {
            message!(
                "“{field}” is missing or not of the form {example}.",
                "缺少“{field}”，或其形式不像 {example}。"
            )
        }
        PackageErrorKind::OtherComponent { component } => {
            message!(
                "This is a {component} package. Only ZooKeeper packages can be published here.",
                "它是 {component} 的软件包。这里只发布 ZooKeeper 的软件包。"
            )
        }
        PackageErrorKind::Kind { found, expected } if expected.is_empty() => {
            message!(
                "Contains “kind: {found}” in the wrong folder; OpenSaola would still read it.",
                "它在相应文件夹之外写有“kind: {found}”；OpenSaola 仍会读取它。"
            )
        }
        PackageErrorKind::Kind { found, expected } => {
            message!(
                "Its kind is “{found}”; in this folder it must be {expected}.",
                "它的类型是“{found}”；在此文件夹中必须是 {expected}。"
            )
        }
        PackageErrorKind::KindNotPlain { text } => {
            message!(
                "OpenSaola expects the exact text “{text}”, which is missing.",
                "OpenSaola 查找文字“{text}”，而它没有。"
            )
        }
        PackageErrorKind::Name { found } if found.is_empty() => {
            message!("metadata.name is missing.", "它没有 metadata.name。")
        }
        PackageErrorKind::Name { found } => message!(
            "“{found}” is not a valid Kubernetes name.",
            "Kubernetes 不接受“{found}”这样的名称。"
        ),
        PackageErrorKind::Duplicate { other } => {
            message!(
                "{other} has an object of the same kind and name.",
                "{other} 中也有同类型同名的对象。"
            )
        }
        PackageErrorKind::Unknown { object } => {
            message!(
                "Refers to {object}, which is not in the package.",
                "它引用 {object}，而软件包中没有。"
            )
        }
        PackageErrorKind::MissingObject { object } => {
            message!(
                "{object} is missing; ensembles can't be created without it.",
                "没有 {object}；没有它就无法创建集群。"
            )
        }
        PackageErrorKind::Template { error } => {
            message!("Invalid template: {}.", "模板无法读取：{}。", template_error(error))
        }
        PackageErrorKind::DefinitionName { expected } => {
            message!(
                "The definition must be named {expected}.",
                "该 CRD 必须按复数名和组命名为 {expected}。"
            )
        }
        PackageErrorKind::Exists { name } => {
            message!(
                "{name} is already published and can't be changed. Use another version.",
                "{name} 已经发布。已发布的软件包不会改变：请换一个版本。"
            )
        }
    }
}

fn template_error(error: &TemplateError) -> String {
    match error {
        TemplateError::Open { text } => {
            message!("“{{{{{text}” is not closed", "“{{{{{text}”没有闭合")
        }
        TemplateError::NoEnd { keyword } => {
            message!("“{keyword}” has no “end”", "“{keyword}”没有“end”")
        }
        TemplateError::Stray { keyword } => {
            message!("“{keyword}” belongs to nothing", "“{keyword}”没有对应的开头")
        }
    }
}
