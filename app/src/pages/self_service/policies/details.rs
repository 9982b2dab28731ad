//! The policies that apply in a scope, with the form that deletes the scope's own.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::{
    IntoEnumIterator, Timestamp,
    error::AppError,
    self_service::policy::{Policy, PolicyAction, PolicyField, Rule, StoredPolicy},
};
use menagerie_routes as routes;
use menagerie_view::self_service::policy_form::{PolicyPage, PolicyQuery};

use super::{
    fields::disclosure,
    review::{problem_note, reason_field},
};
use crate::{
    adaptations::{erased, reactive},
    components::PageTitle,
    i18n::{messages, punctuation},
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Ago, Empty, FormErrorNote, IconName, Loaded},
};

#[component]
pub fn PolicyDetails() -> impl IntoView {
    let query = use_query::<PolicyQuery>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || query.get().scope, server_fns::get_policy);
    subscribe_layout();
    let rejection = reactive(move || match form_error.get() {
        error if error.problem == AppError::Changed.into_str() => problem_note(&AppError::Changed),
        error => erased(view! { <FormErrorNote error /> }),
    });
    view! {
        <PageTitle text=messages().policy_editor.title />
        <div class="view policies-page">
            {rejection}
            <Loaded
                resource=page
                now=|page: &PolicyPage| Some(page.now)
                view=move |page| body(page, &form_error.get_untracked().reason)
            />
        </div>
    }
}

fn body(PolicyPage { scope, own, wider, can_change, now }: PolicyPage, reason: &str) -> AnyView {
    let text = &messages().policy_editor;
    let label = if own.is_some() { text.edit } else { text.add };
    let edit = can_change.then(|| {
        view! {
            <a class="btn primary" href=routes::edit_policy(&scope.to_string()).to_string()>
                {label}
            </a>
        }
    });
    let delete =
        if can_change { own.as_ref().map(|stored| delete_form(stored, reason)) } else { None };
    let Explained { title, detail } = text.no_policy;
    let own = match own {
        Some(stored) => panel(text.restrictions.into_any(), stored, now),
        None => erased(view! {
            <div class="panel">
                <Empty icon=IconName::Lock title detail />
            </div>
        }),
    };
    let wider = wider.into_iter().map(|stored| {
        let href = routes::policy(&stored.policy.scope).to_string();
        let name = (text.policy_of)(&stored.policy.scope.to_string());
        panel(
            erased(view! {
                <a href=href>{name}</a>
                " "
                {text.also_applies}
            }),
            stored,
            now,
        )
    });
    let heading = (text.policy_of)(&scope.to_string());
    erased(view! {
        <header class="row">
            <h1>{heading}</h1>
            <span class="row end">{edit}</span>
        </header>
        <p class="soft">
            {text.intro} {punctuation().space} {(!can_change).then_some(text.read_only)}
        </p>
        {own}
        {wider.collect_view()}
        {delete}
    })
}

fn panel(
    heading: AnyView,
    StoredPolicy { policy, updated_by, updated_at, .. }: StoredPolicy,
    now: Timestamp,
) -> AnyView {
    let restrictions = restrictions(&policy);
    let unrestricted = restrictions
        .is_empty()
        .then(|| view! { <p class="soft">{messages().policy_editor.unrestricted}</p> });
    let has_times = !policy.windows.is_empty() || !policy.freezes.is_empty();
    let time_zone = if has_times { describe(&policy, PolicyField::TimeZone) } else { None };
    let about = [PolicyField::Team, PolicyField::Contact]
        .into_iter()
        .filter_map(|field| describe(&policy, field));
    let rows = about
        .chain(restrictions)
        .chain(time_zone)
        .map(|(label, value)| {
            view! {
                <dt>{label}</dt>
                <dd>{value}</dd>
            }
        })
        .collect_view();
    erased(view! {
        <section class="panel">
            <header>
                <h2>{heading}</h2>
                <span class="dim">
                    <Ago at=updated_at now />
                    " · "
                    {updated_by}
                </span>
            </header>
            <div class="body stack tight">
                <dl class="kv">{rows}</dl>
                {unrestricted}
            </div>
        </section>
    })
}

/// Returns the label and value of everything that a policy restricts.
pub fn restrictions(policy: &Policy) -> Vec<(&'static str, String)> {
    use PolicyField::{Contact, Rules, Team, TimeZone};
    let text = &messages().policy;
    let rules = [Rule::Forbidden, Rule::NeedsApproval].into_iter().filter_map(|rule| {
        let actions: Vec<&str> = PolicyAction::iter()
            .filter(|action| policy.rule(*action) == rule)
            .map(text.action)
            .collect();
        (!actions.is_empty()).then(|| ((text.rule)(rule), actions.join(" · ")))
    });
    let fields =
        PolicyField::iter().filter(|field| !matches!(field, Team | Contact | Rules | TimeZone));
    rules.chain(fields.filter_map(|field| describe(policy, field))).collect()
}

fn describe(policy: &Policy, field: PolicyField) -> Option<(&'static str, String)> {
    let text = &messages().policy;
    policy
        .entries(field)
        .map(|entries| ((text.field)(field), (text.entries)(field, Some(&entries))))
}

fn delete_form(stored: &StoredPolicy, reason: &str) -> AnyView {
    let text = &messages().policy_editor;
    let form = erased(view! {
        <form method="post" action=routes::delete_policy().to_string() class="stack tight">
            <input type="hidden" name="scope" value=stored.policy.scope.to_string() />
            <input type="hidden" name="revision" value=stored.revision.to_string() />
            <p>{text.delete_hint}</p>
            {reason_field(reason)}
            <div class="row">
                <button class="btn danger">{text.delete}</button>
            </div>
        </form>
    });
    disclosure(text.delete, !reason.is_empty(), form)
}
