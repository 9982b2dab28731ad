//! Chinese messages of the form that onboards a team.

use menagerie_model::{access::Role, self_service::onboarding::OnboardingError};
use menagerie_view::self_service::onboarding::{MAX_GRANTS, TeamWarning};

use crate::onboarding::OnboardingMessages;

pub const ONBOARDING: OnboardingMessages = OnboardingMessages {
    title: "接入团队",
    intro: "填写团队名称、范围和用户即可，其余均为可选项。保存前可以预览全部内容。",
    people: ["用户与组", "每行一个：账号名称，或用 group:名称 表示 OIDC 组"],
    role_hint,
    more_roles: "更多角色",
    create_accounts: "为尚无账号的名称创建使用密码登录的用户",
    new_account: |name| format!("{name}（新用户）"),
    group: |name| format!("{name}（OIDC 组，立即生效）"),
    warning,
    submit: |team| format!("接入 {team}"),
    done: |team| format!("{team} 已接入。"),
    done_hint: "其角色和策略已生效。",
    passwords: ["密码", "密码只显示这一次。新用户须先修改密码，才能相互审批。"],
    open_team: "打开团队页面",
};

pub const fn grantees(role: Role) -> &'static str {
    match role {
        Role::Operator => "操作员",
        Role::Approver => "审批人",
        Role::Editor => "数据编辑员",
        Role::Viewer => "查看者",
        Role::Admin => "管理员",
        Role::Auditor => "审计员",
    }
}

const fn role_hint(role: Role) -> &'static str {
    match role {
        Role::Operator => "创建和变更集群。",
        Role::Approver => "审批他人的申请。",
        Role::Editor => "修改 znode。",
        Role::Viewer => "查看集群和 znode。",
        Role::Admin => "在此范围内运维、审批和授予角色。",
        Role::Auditor => "查看审计记录。",
    }
}

const fn warning(warning: TeamWarning) -> &'static str {
    match warning {
        TeamWarning::NoApprover => "未指定审批人，申请将由该范围现有的审批人和管理员处理。",
        TeamWarning::GroupsWithoutOidc => "配置 OIDC 登录后，组才会获得角色。",
        TeamWarning::AllOidcUsers => "组 * 会把角色授予所有通过 OIDC 登录的用户。",
    }
}

pub fn error(error: &OnboardingError) -> String {
    match error {
        OnboardingError::PolicyExists => "此范围已有策略。请直接编辑该策略，并在“访问权限”中添加角色。".into(),
        OnboardingError::NoGrants => "请至少为任一角色指定一个用户或组。".into(),
        OnboardingError::TooManyGrants => format!("一次最多授予 {MAX_GRANTS} 个角色。请改用组，或稍后在“访问权限”中添加。"),
        OnboardingError::EmptyName => "有一项缺少名称。".into(),
        OnboardingError::UnknownAccount { name } => format!("账号“{name}”不存在。请检查拼写或创建该账号。OIDC 用户首次登录后才有账号。"),
        OnboardingError::DisabledAccount { name } => format!("账号“{name}”已停用，请先启用。"),
        OnboardingError::ServiceAccountApprover { name } => format!("“{name}”是服务账号，不能审批。"),
    }
}
