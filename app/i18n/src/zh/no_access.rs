//! Chinese messages for why a cluster is inaccessible.

use menagerie_model::kubernetes::no_access::{NoAccess, ProgramEnd};

pub fn no_access(reason: &NoAccess) -> String {
    match reason {
        NoAccess::Refused => "API 服务器拒绝了凭据（401）".into(),
        NoAccess::File(path) => format!("无法读取 {path}"),
        NoAccess::Unusable(why) => format!("访问配置无法使用（{why}）"),
        NoAccess::Program { program, end } => format!("登录程序 {program} {}", ended(*end)),
    }
}

fn ended(end: ProgramEnd) -> String {
    match end {
        ProgramEnd::Missing => "没有安装".into(),
        ProgramEnd::Failed(Some(code)) => format!("失败，退出码 {code}"),
        ProgramEnd::Failed(None) => "被中止".into(),
        ProgramEnd::Hangs => "一直没有结束".into(),
        ProgramEnd::Mute => "没有给出凭据".into(),
    }
}
