use menagerie_model::opensaola::{PackageErrorKind, TemplateError};

use crate::number::bytes;

pub fn describe(error: &PackageErrorKind) -> String {
    match error {
        PackageErrorKind::Unreadable { reason } => format!("它不是 tar（可用 gzip 或 zstd 压缩），或已损坏：{reason}。"),
        PackageErrorKind::TooLarge { max } => format!("解压后超过 {}。", bytes(*max)),
        PackageErrorKind::TooManyFiles { max } => format!("文件超过 {max} 个。"),
        PackageErrorKind::TooLargeForASecret { max } => format!("压缩后超过 {}，放不进 Secret。", bytes(*max as u64)),
        PackageErrorKind::Path => "路径指向软件包之外。".into(),
        PackageErrorKind::NotAFile => "它是链接或设备。软件包只能有普通文件。".into(),
        PackageErrorKind::Missing => "它不存在。".into(),
        PackageErrorKind::NotText => "它不是 UTF-8。".into(),
        PackageErrorKind::NotYaml { reason } => format!("它不是单个 YAML 文档：{reason}"),
        PackageErrorKind::Field { field, expected: example } => format!("缺少“{field}”，或其形式不像 {example}。"),
        PackageErrorKind::OtherComponent { component } => format!("它是 {component} 的软件包。这里只发布 ZooKeeper 的软件包。"),
        PackageErrorKind::Kind { found, expected } if expected.is_empty() => {
            format!("它在相应文件夹之外写有“kind: {found}”；OpenSaola 仍会读取它。")
        }
        PackageErrorKind::Kind { found, expected } => format!("它的类型是“{found}”；在此文件夹中必须是 {expected}。"),
        PackageErrorKind::KindNotPlain { text } => format!("OpenSaola 查找文字“{text}”，而它没有。"),
        PackageErrorKind::Name { found } if found.is_empty() => "它没有 metadata.name。".into(),
        PackageErrorKind::Name { found } => format!("Kubernetes 不接受“{found}”这样的名称。"),
        PackageErrorKind::Duplicate { other } => format!("{other} 中也有同类型同名的对象。"),
        PackageErrorKind::Unknown { object } => format!("它引用 {object}，而软件包中没有。"),
        PackageErrorKind::MissingObject { object } => format!("没有 {object}；没有它就无法创建集群。"),
        PackageErrorKind::Template { error } => format!("模板无法读取：{}。", template_error(error)),
        PackageErrorKind::DefinitionName { expected } => format!("该 CRD 必须按复数名和组命名为 {expected}。"),
        PackageErrorKind::Exists { name } => format!("{name} 已经发布。已发布的软件包不会改变：请换一个版本。"),
    }
}

fn template_error(error: &TemplateError) -> String {
    match error {
        TemplateError::Open { text } => format!("“{{{{{text}”没有闭合"),
        TemplateError::NoEnd { keyword } => format!("“{keyword}”没有“end”"),
        TemplateError::Stray { keyword } => format!("“{keyword}”没有对应的开头"),
    }
}
