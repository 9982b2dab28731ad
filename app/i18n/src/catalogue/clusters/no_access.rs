//! Messages for why a cluster is inaccessible.

use menagerie_model::kubernetes::no_access::{ExecFailure, NoAccess};

pub fn no_access(reason: &NoAccess) -> String {
    match reason {
        NoAccess::Refused => {
            message!("the API server refuses the credentials (401)", "API 服务器拒绝了凭据（401）")
        }
        NoAccess::File(path) => message!("{path} cannot be read", "无法读取 {path}"),
        NoAccess::Unusable(cause) => {
            message!("the cluster credentials are unusable: {cause}", "访问配置无法使用（{cause}）")
        }
        NoAccess::ExecPlugin { program, failure } => {
            message!(
                "the sign-in program {program} {}",
                "登录程序 {program} {}",
                exec_failure(*failure)
            )
        }
    }
}

fn exec_failure(failure: ExecFailure) -> String {
    match failure {
        ExecFailure::Missing => message!("is not installed", "没有安装"),
        ExecFailure::Failed(Some(code)) => {
            message!("failed with exit code {code}", "失败，退出码 {code}")
        }
        ExecFailure::Failed(None) => message!("failed", "被中止"),
        ExecFailure::Hangs => message!("has not exited", "一直没有结束"),
        ExecFailure::NoCredentials => message!("gave no credentials", "没有给出凭据"),
    }
}
