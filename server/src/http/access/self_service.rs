//! Form handlers for a user's own roles, sessions, password and tokens. A global administrator can
//! also manage those of other users.

use axum::{
    Extension, Form,
    extract::{Path, Request, State},
    response::Response,
};
use menagerie_api::caller::Caller;
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    access::{AccountId, TokenId},
    error::AppError,
    form_field::{Field, FieldError},
};
use menagerie_routes as routes;
use menagerie_service::access::account::Visitor;
use menagerie_view::{
    access::{email::EmailForm, temporary::RoleForm, token::TokenForm},
    original::WithOriginal,
};
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use tower_sessions::Session;

use super::{
    AppState, account_url, read_form, redirect, redirect_with_reason, render_with_secret,
    sign_in::{safe_redirect_path, start_session},
};

/// Ends a web session.
pub(crate) async fn end_session(
    Caller(services, cx): Caller,
    Path((account, key)): Path<(String, String)>,
) -> Response {
    let account = AccountId(account);
    let return_url = if account.0 == cx.account().to_string() {
        routes::sessions()
    } else {
        account_url(&account)
    };
    redirect(services.access().end_session(&cx, &account, &key).await, &cx, &return_url)
}

/// The form that changes the user's own password.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PasswordForm {
    old: SecretString,
    new: SecretString,
    /// The new password again.
    repeat: SecretString,
    /// The page to open afterwards. Only the step of the sign-in sets it.
    next: String,
}

/// Changes the user's password. That ends all their sessions, so it signs this browser in again.
pub(crate) async fn change_password(
    Caller(services, cx): Caller,
    Extension(visitor): Extension<Visitor>,
    session: Session,
    Form(form): Form<PasswordForm>,
) -> Response {
    let next = safe_redirect_path(&form.next);
    let is_sign_in = !form.next.is_empty();
    let changed = async {
        form.check()?;
        services.access().change_password(&cx, form.old.clone(), form.new.clone()).await
    };
    if let Err(error) = changed.await {
        return redirect(
            Err(error),
            &cx,
            &if is_sign_in { routes::choose_password(&cx.actor, next) } else { routes::sessions() },
        );
    }
    let signed_in = async {
        start_session(
            &session,
            services.accounts.sign_in(&visitor, &cx.actor, form.new.clone()).await?,
        )
        .await
    };
    match signed_in.await {
        Ok(()) => redirect(
            Ok(()),
            &cx,
            &if is_sign_in { routes::from_path(next) } else { routes::password_changed() },
        ),
        Err(error) => redirect(Err(error), &cx, &routes::login(next)),
    }
}

impl PasswordForm {
    fn check(&self) -> Result<()> {
        let new = self.new.expose_secret();
        let error = if self.repeat.expose_secret() != new {
            FieldError::NotRepeated
        } else if !self.next.is_empty() && self.old.expose_secret() == new {
            FieldError::Unchanged
        } else {
            return Ok(());
        };
        Err(Error::new(
            AppError::Invalid { field: Field::Password, error },
            "could not accept a new password",
        ))
    }
}

/// Saves the user's e-mail settings.
pub(crate) async fn save_email(
    Caller(services, cx): Caller,
    Form(WithOriginal { form, original }): Form<WithOriginal<EmailForm>>,
) -> Response {
    let saved = async {
        let current = services.access().get_own_email(&cx).await?.to_form();
        services
            .access()
            .save_own_email(&cx, &original.rebase(&form, &current, &[]))
            .await
            .map(drop)
    };
    let saved = saved.await;
    let page = if saved.is_ok() {
        routes::sessions()
    } else {
        routes::email_form(&form).with_original(&original)
    };
    redirect(saved, &cx, &page)
}

/// Creates an API token.
pub(crate) async fn create_token(
    State(state): State<AppState>,
    Extension(cx): Extension<RequestContext>,
    request: Request,
) -> Response {
    let (parts, form) = match read_form::<TokenForm>(request, &cx).await {
        Ok(parsed) => parsed,
        Err(response) => return response,
    };
    match state.services.access().create_token(&cx, &form).await {
        Ok((_, secret)) => render_with_secret(state, parts, secret).await,
        Err(error) => redirect(Err(error), &cx, &routes::token_form(&form)),
    }
}

pub(crate) async fn revoke_token(Caller(services, cx): Caller, Path(id): Path<String>) -> Response {
    redirect(services.access().revoke_token(&cx, &TokenId(id)).await, &cx, &routes::tokens())
}

/// The form that requests a role.
#[derive(Deserialize)]
pub struct RoleRequestForm {
    #[serde(flatten)]
    role: RoleForm,
    #[serde(default)]
    reason: String,
}

/// Requests a role, and redirects to the request.
pub(crate) async fn request_role(
    Caller(services, cx): Caller,
    Form(form): Form<RoleRequestForm>,
) -> Response {
    let requested = async {
        services.access().check_form_scope(&cx, &form.role.scope)?;
        services.requests().request_role(&cx, &form.role, &form.reason).await
    };
    match requested.await {
        Ok(id) => redirect(Ok(()), &cx, &routes::request(&id)),
        Err(error) => redirect_with_reason(
            Err(error),
            &cx,
            &routes::role_request_form(&form.role),
            &form.reason,
        ),
    }
}
