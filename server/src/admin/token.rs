//! `menagerie token create`: creates a service account and a token, and records both in the audit
//! log.

use clap::Args;
use menagerie_core::{
    clock::Clock,
    error::{Error, Result},
};
use menagerie_model::{
    access::{AccountKind, Binding},
    audit::AuditAction,
    error::AppError,
};
use menagerie_service::access::{secret, validate};
use menagerie_store::{AccessChange, AuditIntent, ChangeOutcome, Store};
use serde_json::{Value, json};
use uuid::Uuid;

use super::Report;

/// The actor and origin in the audit log. The command has direct database access, so it runs
/// without an account.
const TERMINAL: &str = "terminal";
const DAY_MS: i64 = 86_400_000;

/// Options for a new token.
#[derive(Args, Debug)]
pub struct NewToken {
    /// Name of the service account and of the token.
    name: String,
    /// `viewer`, `editor`, `operator`, `approver`, `admin` or `auditor`.
    #[arg(long, default_value = "viewer")]
    role: String,
    /// `*` for everything, `cluster`, `cluster/namespace`, or `cluster/namespace/ensemble`.
    #[arg(long, default_value = "*")]
    scope: String,
    /// Days until the token expires, at most 365.
    #[arg(long, default_value = "365")]
    days: String,
}

pub(super) async fn create(store: &Store, args: &NewToken) -> Result<Report> {
    let name = validate::name(&args.name)?;
    let limit = validate::binding(&args.role, &args.scope)?;
    let days = validate::days(&args.days)?;
    store.migrate().await?;
    let grant = json!({ "account": name, "kind": AccountKind::Service, "binding": limit });
    let account = ensure_service_account(store, &name, &limit, &grant).await?;
    let generated = secret::generate_token();
    let expires_at = Clock.now().plus_ms(i64::from(days) * DAY_MS);
    let after = json!({
        "account": name,
        "token": name,
        "hint": generated.hint,
        "role": limit.role,
        "scope": limit.scope,
        "expires_at": expires_at.rfc3339(),
    });
    let token = menagerie_store::NewToken {
        id: Uuid::now_v7(),
        account,
        name,
        secret_hash: generated.hash,
        hint: generated.hint,
        limit,
        expires_at,
        issued_by: None,
    };
    let created = audit_intent(AuditAction::CreateToken, &after);
    match store
        .create_token_with_role(token, &created, &audit_intent(AuditAction::BindRole, &grant))
        .await?
    {
        ChangeOutcome::Done => Ok(Report::success(generated.secret)),
        _ => Err(token_error(
            "the account already has a token of that name; revoke it on the Access page or with \
             the REST API",
        )),
    }
}

/// Finds the service account, or creates it with the role that its token needs.
async fn ensure_service_account(
    store: &Store,
    name: &str,
    binding: &Binding,
    grant: &Value,
) -> Result<Uuid> {
    let id = Uuid::now_v7();
    let add = AccessChange::AddAccount {
        id,
        name: name.to_owned(),
        kind: AccountKind::Service,
        password_hash: None,
        binding: Some(binding.clone()),
        created_by: None,
    };
    let intent = audit_intent(AuditAction::AddAccount, grant);
    if store.change_access(&add, &intent, intent.at).await? == ChangeOutcome::Done {
        return Ok(id);
    }
    let service_accounts = store.service_accounts().await?;
    let existing =
        service_accounts.iter().find(|(_, existing)| existing.eq_ignore_ascii_case(name));
    existing
        .and_then(|(id, _)| Uuid::parse_str(&id.0).ok())
        .ok_or_else(|| token_error("that is a user's name, or the account is disabled"))
}

fn audit_intent(action: AuditAction, after: &Value) -> AuditIntent {
    AuditIntent {
        at: Clock.now(),
        actor: TERMINAL.into(),
        action,
        ensemble: None,
        reason: None,
        origin: TERMINAL.into(),
        request_id: Uuid::now_v7().to_string(),
        operation: None,
        before: None,
        after: Some(after.to_string()),
        token: None,
    }
}

fn token_error(reason: &str) -> Error {
    Error::new(AppError::BadRequest, format!("could not create a token: {reason}"))
}
