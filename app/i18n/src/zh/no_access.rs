//! Chinese messages for why a cluster is inaccessible.

use menagerie_model::kubernetes::no_access::{ExecFailure, NoAccess};

pub fn no_access(reason: &NoAccess) -> String {
    match reason {
        NoAccess::Refused => "API 服务器拒绝了凭据（401）".into(),
        NoAccess::File(path) => format!("无法读取 {path}"),
        NoAccess::Unusable(cause) => format!("访问配置无法使用（{cause}）"),
        NoAccess::ExecPlugin { program, failure: end } => format!("登录程序 {program} {}", exec_failure(*end)),
    }
}

fn exec_failure(end: ExecFailure) -> String {
    match end {
        ExecFailure::Missing => "没有安装".into(),
        ExecFailure::Failed(Some(code)) => format!("失败，退出码 {code}"),
        ExecFailure::Failed(None) => "被中止".into(),
        ExecFailure::Hangs => "一直没有结束".into(),
        ExecFailure::NoCredentials => "没有给出凭据".into(),
    }
}
