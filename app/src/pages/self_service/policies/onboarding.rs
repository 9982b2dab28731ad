//! The page that onboards a team: the form, its review, and the passwords of new users.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::{access::Role, form_field::Field};
use menagerie_routes as routes;
use menagerie_view::{
    access::one_time_secret::OneTimeSecret,
    fleet::search::NameKind,
    self_service::{
        onboarding::{
            COMMON_ROLES, CREATE_ACCOUNTS, Grantee, OTHER_ROLES, OnboardedTeam, OnboardingPage,
            OnboardingStage, TeamPreview,
        },
        policy_form::{FormState, PolicyQuery},
    },
};

use super::{
    fields::{LIST_ROWS, checkbox, disclosure, policy_form, text_field},
    review::review,
};
use crate::{
    adaptations::erased,
    components::{NamePicker, PageTitle, use_names},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_query},
    ui::{CopyButton, Loaded, Note, Panel, Shape},
};

#[component]
pub fn Onboarding() -> impl IntoView {
    let query = use_query::<PolicyQuery>();
    let page = server_fns::page_resource(move || query.get().scope, server_fns::get_onboarding);
    subscribe_layout();
    view! {
        <PageTitle text=messages().onboarding.title />
        <div class="view policies-page">
            <Loaded resource=page now=|_: &OnboardingPage| None view=body />
        </div>
    }
}

fn body(OnboardingPage { state, can_create_accounts, stage }: OnboardingPage) -> AnyView {
    let text = &messages().onboarding;
    let content = match stage {
        OnboardingStage::Edit => {
            let form = policy_form(
                &state,
                Some(people_fields(&state, can_create_accounts)),
                &routes::new_team(),
                &routes::teams(),
            );
            erased(view! {
                <p class="soft">{text.intro}</p>
                {form}
            })
        }
        OnboardingStage::Review(team) => {
            let submit = (text.submit)(&team.policy.policy.team);
            erased((
                people_review(&team),
                review(&state, &team.policy, &routes::new_team(), submit),
            ))
        }
        OnboardingStage::Done(team) => done(*team),
    };
    erased(view! {
        <header class="row">
            <h1>{text.title}</h1>
        </header>
        {content}
    })
}

fn people_fields(state: &FormState, can_create_accounts: bool) -> AnyView {
    let text = &messages().onboarding;
    let names = use_names(NameKind::User);
    let grantees = |role: Role| {
        let field = Field::Grantees(role);
        let input = text_field(state, field, (text.role_hint)(role), LIST_ROWS);
        erased(
            view! { <div class="stack tight">{input}<NamePicker target=field.key() names /></div> },
        )
    };
    let fields = |roles: &[Role]| {
        let fields = roles.iter().map(|&role| grantees(role)).collect_view();
        erased(view! { <div class="fields">{fields}</div> })
    };
    let has_others = OTHER_ROLES.iter().any(|role| !state.form.get(role.into_str()).is_empty());
    let common = fields(&COMMON_ROLES);
    let others = disclosure(text.more_roles, has_others, fields(&OTHER_ROLES));
    let create =
        can_create_accounts.then(|| checkbox(state, CREATE_ACCOUNTS, text.create_accounts));
    let Explained { title, detail: note } = text.people;
    erased(view! {
        <Panel id="people" title note>
            <div class="body stack tight">{common}{others}{create}</div>
        </Panel>
    })
}

fn people_review(team: &TeamPreview) -> AnyView {
    let text = &messages().onboarding;
    let label = |grantee: &Grantee| match grantee {
        Grantee::Account(name) if team.new_accounts.contains(name) => (text.new_account)(name),
        Grantee::Account(name) => name.clone(),
        Grantee::Group(name) => (text.group)(name),
    };
    let row = |role: Role| {
        let names: Vec<String> = team
            .grants
            .iter()
            .filter(|grant| grant.role == role)
            .map(|grant| label(&grant.grantee))
            .collect();
        (!names.is_empty()).then(|| {
            view! {
                <dt>{(messages().problem.field)(Field::Grantees(role))}</dt>
                <dd>{names.join(" · ")}</dd>
            }
        })
    };
    let rows = COMMON_ROLES.into_iter().chain(OTHER_ROLES).filter_map(row).collect_view();
    let warnings = team
        .warnings
        .iter()
        .copied()
        .map(text.warning)
        .map(|title| view! { <Note shape=Shape::Warn title detail="" /> })
        .collect_view();
    let title = text.people.title;
    erased(view! {
        {warnings}
        <Panel id="people" title>
            <dl class="body kv">{rows}</dl>
        </Panel>
    })
}

fn done(OnboardedTeam { policy: stored, passwords }: OnboardedTeam) -> AnyView {
    let text = &messages().onboarding;
    let passwords = (!passwords.is_empty()).then(|| {
        let Explained { title, detail: note } = text.passwords;
        let rows = passwords.into_iter().map(password_row).collect_view();
        view! {
            <Panel id="passwords" title note>
                <dl class="body kv">{rows}</dl>
            </Panel>
        }
    });
    let title = (text.done)(&stored.policy.team);
    erased(view! {
        <Note shape=Shape::Ok title detail=text.done_hint />
        {passwords}
        <div class="row">
            <a class="btn primary" href=routes::team(&stored.policy.scope).to_string()>
                {text.open_team}
            </a>
        </div>
    })
}

fn password_row(OneTimeSecret { name, secret }: OneTimeSecret) -> impl IntoView {
    view! {
        <dt>{name}</dt>
        <dd class="row">
            <code class="secret">{secret.clone()}</code>
            <CopyButton text=secret />
        </dd>
    }
}
