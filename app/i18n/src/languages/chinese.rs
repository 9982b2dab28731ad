//! The catalogue in Chinese.
//!
//! Glossary:
//!
//! - ensemble 集群; a Kubernetes cluster is always written in full, Kubernetes 集群
//! - member 成员, voter 投票成员, observer 观察者, quorum 法定人数
//! - Leader and Follower stay in English, as administrators use them
//! - operation 操作, step 步骤, plan 计划, guard 检查, finding 问题, restart 重启, scale 扩缩容
//! - audit 审计, role 角色, scope 范围, token 令牌, session 会话

/// Calls another macro with this language's argument in place of those of all languages.
macro_rules! in_language {
    ($then:ident!($($before:tt)*), $english:tt, $own:tt $($after:tt)*) => {
        $then!($($before)* $own $($after)*)
    };
}

/// Returns 0, because Chinese has no plural.
macro_rules! plural_form {
    ($n:expr) => {{
        let _ = $n;
        0
    }};
}

#[expect(
    clippy::duplicate_mod,
    reason = "each language compiles the catalogue with macros of its own"
)]
#[path = "../catalogue/mod.rs"]
pub(crate) mod catalogue;
