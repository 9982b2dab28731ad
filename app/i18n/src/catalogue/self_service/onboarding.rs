//! Messages of the form that onboards a team.

use menagerie_model::{access::Role, self_service::onboarding::OnboardingError};
use menagerie_view::self_service::onboarding::{MAX_GRANTS, TeamWarning};

use crate::{Explained, self_service::onboarding::OnboardingMessages};

pub const ONBOARDING: OnboardingMessages = OnboardingMessages {
    title: text!("Onboard a team", "接入团队"),
    intro: text!(
        "Name the team, its namespace and its people. A preset supplies the rest, and you review \
         everything before it is saved.",
        "填写团队名称、命名空间和成员即可，其余由预设提供。保存前可以预览全部内容。"
    ),
    people: Explained {
        title: text!("Users and groups", "用户与组"),
        detail: text!(
            "one on each line: an account's name, or group:NAME for an OIDC group",
            "每行一个：账号名称，或用 group:名称 表示 OIDC 组"
        ),
    },
    role_hint,
    more_roles: text!("More roles", "更多角色"),
    rules: Explained {
        title: text!("Rules", "规则"),
        detail: text!(
            "a preset that suits most teams; you can edit it later",
            "适合多数团队的预设；之后可以修改"
        ),
    },
    change_rules: text!("Set ceilings, or change these rules", "设置上限，或修改这些规则"),
    create_accounts: text!(
        "Create a user with a password for each name that has no account",
        "为尚无账号的名称创建使用密码登录的用户"
    ),
    new_account: |name| message!("{name} (new user)", "{name}（新用户）"),
    group: |name| message!("{name} (OIDC group, enforced at once)", "{name}（OIDC 组，立即生效）"),
    warning,
    submit: |team| message!("Onboard {team}", "接入 {team}"),
    done: |team| message!("{team} is onboarded.", "{team} 已接入。"),
    done_hint: text!("Its roles and its policy are in force.", "其角色和策略已生效。"),
    passwords: Explained {
        title: text!("Passwords", "密码"),
        detail: text!(
            "They are shown only once. Each user chooses their own at the first sign-in.",
            "密码只显示这一次。每位用户首次登录时会设置自己的密码。"
        ),
    },
    open_team: text!("Open the team's page", "打开团队页面"),
};

pub const fn grantees(role: Role) -> &'static str {
    match role {
        Role::Operator => text!("Operators", "操作员"),
        Role::Approver => text!("Approvers", "审批人"),
        Role::Editor => text!("Editors", "数据编辑员"),
        Role::Viewer => text!("Viewers", "查看者"),
        Role::Admin => text!("Administrators", "管理员"),
        Role::Auditor => text!("Auditors", "审计员"),
    }
}

const fn role_hint(role: Role) -> &'static str {
    match role {
        Role::Operator => text!("Create and change ensembles.", "创建和变更集群。"),
        Role::Approver => text!("Approve the requests of others.", "审批他人的申请。"),
        Role::Editor => text!("Change znodes.", "修改 znode。"),
        Role::Viewer => text!("Read ensembles and znodes.", "查看集群和 znode。"),
        Role::Admin => text!(
            "Operate, approve and grant roles in the scope.",
            "在此范围内运维、审批和授予角色。"
        ),
        Role::Auditor => text!("Read the audit.", "查看审计记录。"),
    }
}

const fn warning(warning: TeamWarning) -> &'static str {
    match warning {
        TeamWarning::NoApprover => text!(
            "No approver is listed, so requests go to the scope's existing approvers and \
             administrators.",
            "未指定审批人，申请将由该范围现有的审批人和管理员处理。"
        ),
        TeamWarning::GroupsWithoutOidc => {
            text!(
                "Groups get their roles only once OIDC sign-in is configured.",
                "配置 OIDC 登录后，组才会获得角色。"
            )
        }
        TeamWarning::AllOidcUsers => {
            text!(
                "The group * gives its role to every user who signs in through OIDC.",
                "组 * 会把角色授予所有通过 OIDC 登录的用户。"
            )
        }
    }
}

pub fn error(error: &OnboardingError) -> String {
    match error {
        OnboardingError::PolicyExists => message!(
            "This scope already has a policy. Edit it under Policies, and add roles under Access.",
            "此范围已有策略。请直接编辑该策略，并在“访问权限”中添加角色。"
        ),
        OnboardingError::NoGrants => message!(
            "Name at least one user or group, in any role.",
            "请至少为任一角色指定一个用户或组。"
        ),
        OnboardingError::TooManyGrants => {
            message!(
                "At most {MAX_GRANTS} roles can be granted at once. Use a group, or add the rest \
                 under Access.",
                "一次最多授予 {MAX_GRANTS} 个角色。请改用组，或稍后在“访问权限”中添加。"
            )
        }
        OnboardingError::EmptyName => message!("An entry has no name.", "有一项缺少名称。"),
        OnboardingError::UnknownAccount { name } => {
            message!(
                "There is no account “{name}”. Check the spelling, or have it created. OIDC users \
                 get one at their first sign-in.",
                "账号“{name}”不存在。请检查拼写或创建该账号。OIDC 用户首次登录后才有账号。"
            )
        }
        OnboardingError::DisabledAccount { name } => {
            message!(
                "The account “{name}” is disabled. Enable it first.",
                "账号“{name}”已停用，请先启用。"
            )
        }
        OnboardingError::ServiceAccountApprover { name } => {
            message!(
                "“{name}” is a service account, and only people can approve.",
                "“{name}”是服务账号，不能审批。"
            )
        }
    }
}
