//! Request contexts with given permissions and no stored account.

use std::{collections::HashMap, sync::Arc};

use menagerie_core::context::{
    Access, AccessCache, AccountEntry, AuthMethod, Denials, RequestContext,
};
use menagerie_model::{
    access::{AccountKind, Binding, Role, Scope},
    requests::SubmitOptions,
};
use tokio::sync::watch;
use uuid::Uuid;

/// Returns the context of a global administrator with this name.
pub fn admin(name: &str) -> RequestContext {
    with_roles(name, vec![Binding { role: Role::Admin, scope: Scope::Everything }])
}

pub fn with_roles(name: &str, bindings: Vec<Binding>) -> RequestContext {
    let entry = AccountEntry {
        name: name.into(),
        kind: AccountKind::User,
        bindings,
        temporary: Vec::new(),
    };
    let cache = AccessCache {
        revision: 1,
        accounts: HashMap::from([(Uuid::nil(), entry)]),
        tokens: HashMap::new(),
    };
    let (_, cache) = watch::channel(Arc::new(cache));
    RequestContext {
        actor: name.into(),
        access: Access::new(cache, Uuid::nil(), AuthMethod::Session([0; 32])),
        request_id: "test".into(),
        origin: "127.0.0.1".into(),
        submit: SubmitOptions::default(),
        denials: Denials::channel().0,
    }
}
