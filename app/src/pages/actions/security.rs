//! The page that changes TLS and SASL: what the ensemble has and the form, then the plan. The whole
//! form is in the URL, and contains no secrets.

mod fields;
mod platform;
mod tables;

use leptos::prelude::*;
use menagerie_model::{
    actions::{
        ActionKind,
        security::{SecurityFact, SecurityField},
    },
    ensemble::security::{Enforcement, Security as Configuration},
    plan::GuardFact,
};
use menagerie_routes::{self as routes, FormError};
use menagerie_view::{
    actions::security::{SecurityPage, form::SecurityForm},
    original::{Original, OriginalQuery},
};

use super::create::ErrorSummary;
use crate::{
    adaptations::erased,
    components::{PageTitle, PlanForm, PlanView, blocked_action, use_confirming},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{FormErrorNote, Loaded, Note, Panel, Shape, original_field},
};

pub(super) use self::fields::field;

const ACTION: ActionKind = ActionKind::Security;

#[component]
pub fn Security() -> impl IntoView {
    let name = use_ensemble_name();
    let form = use_query::<SecurityForm>();
    let original = use_query::<OriginalQuery>();
    let page = server_fns::page_resource(
        move || (name.get(), form.get().edited(&original.get().original)),
        |(name, form)| server_fns::get_security(name, form),
    );
    let confirming = use_confirming(page);
    let body = move |mut page: SecurityPage| {
        if let Some(fact @ GuardFact::Security(SecurityFact::Unsupported)) = &page.blocked_by {
            return blocked_action(&page.name, ACTION, fact, None);
        }
        let Some(plan) = page.plan.take() else { return overview(page, confirming.error()) };
        // The buttons of the users' table aren't fields of the form.
        let edit = SecurityForm {
            remove_users: String::new(),
            rotate: String::new(),
            retire: String::new(),
            review: false,
            ..page.form.clone()
        };
        let plan_form = PlanForm {
            cancel: routes::security(&page.name, &edit),
            ..PlanForm::new(&plan, routes::security(&page.name, &page.form), page.form.pairs())
        };
        erased(view! { <PlanView plan plan_form confirming /> })
    };
    view! {
        <PageTitle text=move || {
            format!("{} {}", (messages().plan.action_title)(ACTION), name.get().name)
        } />
        <Loaded resource=page now=|page: &SecurityPage| Some(page.now) view=body />
    }
}

/// Renders the form and the tables. They stay visible while the action is blocked, because an
/// incident is when they are needed.
fn overview(page: SecurityPage, form_error: FormError) -> AnyView {
    let text = &messages().security;
    let plan_text = &messages().plan;
    let SecurityPage { name, overview, form, errors, blocked_by, .. } = page;
    let finish = routes::security(&name, &SecurityForm::for_review()).to_string();
    let notice = match &blocked_by {
        Some(fact) => Some(erased(view! {
            <Note
                shape=Shape::Warn
                title=(plan_text.guard)(fact)
                detail=(plan_text.guard_note)(fact).unwrap_or_default()
            />
        })),
        None => overview.is_unfinished.then(|| {
            let action = move || {
                view! {
                    <a class="btn s" href=finish.clone()>
                        {text.finish}
                    </a>
                }
            };
            let detail = if overview.platform.is_some() {
                text.unfinished_rotation
            } else {
                text.unfinished_note
            };
            erased(view! { <Note shape=Shape::Warn title=text.unfinished detail action /> })
        }),
    };
    let heading = erased(view! {
        <h2 class="page-title">{(plan_text.action_title)(ACTION)}</h2>
        <FormErrorNote error=form_error />
        <ErrorSummary errors=errors.clone() />
        {notice}
    });
    if let Some(login) = &overview.platform {
        return erased((heading, platform::user(&name, login)));
    }
    let values = with_current_values(form, &overview.security);
    let original = Original::of(&with_current_values(SecurityForm::default(), &overview.security));
    let input = |key: SecurityField, value: &str| field(key, value, &errors, false);
    let encryption = vec![
        input(SecurityField::Tls, &values.tls),
        input(SecurityField::TlsName, &values.tls_name),
        input(SecurityField::Plaintext, &values.plaintext),
    ];
    let authentication = vec![
        input(SecurityField::MemberSasl, &values.member_sasl),
        input(SecurityField::RequireSasl, &values.require_sasl),
        input(SecurityField::AddUsers, &values.add_users),
    ];
    let expiry = overview.security.certificate_source().zip(overview.certificate_expires_at);
    let expiry = expiry.map(
        |(source, at)| view! { <p class="soft">{(text.expiry)(source, &at.format_utc())}</p> },
    );
    let clients = overview
        .plaintext_clients
        .as_ref()
        .map(|clients| tables::plaintext_clients(&name, clients));
    let users = tables::users(&name, &overview.security);
    erased(view! {
        {heading}
        <form class="stack gap" method="get" action=routes::action(&name, ACTION).to_string()>
            <input type="hidden" name="review" value="yes" />
            {original_field(&original)}
            <Panel id="encryption" title=text.encryption>
                <div class="body stack">
                    <div class="g3">{encryption}</div>
                    {expiry}
                </div>
            </Panel>
            <Panel id="authentication" title=text.authentication>
                <div class="body g3">{authentication}</div>
            </Panel>
            <div class="row">
                <button class="btn primary">{plan_text.review}</button>
                <a class="btn plain" data-key="Escape" href=routes::ensemble(&name).to_string()>
                    {plan_text.cancel}
                </a>
            </div>
        </form>
        {clients}
        {users}
    })
}

/// Fills in the choices that the user hasn't made.
fn with_current_values(mut form: SecurityForm, current: &Configuration) -> SecurityForm {
    let source = current.certificate_source();
    if let Some((kind, name)) = form.tls.clone().split_once('/') {
        form.tls = kind.into();
        form.tls_name = name.into();
    } else if form.tls.is_empty() {
        form.tls = source.map_or("off", |source| source.kind()).into();
        form.tls_name = source.and_then(|source| source.name()).unwrap_or_default().into();
    }
    let flags = [
        (&mut form.plaintext, current.allows_plaintext()),
        (&mut form.member_sasl, current.member_sasl != Enforcement::Off),
        (&mut form.require_sasl, current.requires_sasl),
    ];
    for (input, is_on) in flags.into_iter().filter(|(input, _)| input.is_empty()) {
        *input = SecurityForm::flag(Some(is_on));
    }
    form
}
