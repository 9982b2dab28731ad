//! The list of policies. The submodules show and edit one, and onboard a team.

mod details;
mod editor;
mod fields;
mod onboarding;
mod review;

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::{Timestamp, self_service::policy::StoredPolicy};
use menagerie_routes as routes;
use menagerie_view::self_service::policy_form::{PoliciesPage, PoliciesQuery, page::PolicyList};

use crate::{
    adaptations::{erased, reactive},
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Ago, Empty, FormErrorNote, IconName, Loaded, Note, Pager, Shape, help_step},
};

pub use self::{details::PolicyDetails, editor::PolicyEditor, onboarding::Onboarding};

#[component]
pub fn Policies() -> impl IntoView {
    let query = use_query::<PoliciesQuery>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || query.get().after, server_fns::list_policies);
    subscribe_layout();
    view! {
        <PageTitle text=messages().policy_editor.title />
        <div class="view policies-page">
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|page: &PoliciesPage| Some(page.now)
                view=move |page| body(page, query.get_untracked().after.is_empty())
            />
        </div>
    }
}

fn body(PoliciesPage { list, can_add, now }: PoliciesPage, is_first_page: bool) -> AnyView {
    let text = &messages().policy_editor;
    let buttons = can_add.then(|| {
        view! {
            <span class="row end">
                <a class="btn" href=routes::edit_policy("").to_string()>
                    {text.add}
                </a>
                <a class="btn primary" href=routes::new_team().to_string()>
                    {messages().onboarding.title}
                </a>
            </span>
        }
    });
    let titles = list.unreadable.iter().map(|scope| (text.policy_of)(&scope.to_string()));
    let unreadable = titles
        .map(|title| view! { <Note shape=Shape::Warn title detail=text.unreadable /> })
        .collect_view();
    let Explained { title, detail } = text.empty;
    let content = if is_first_page && list == PolicyList::default() {
        erased(view! {
            <Empty icon=IconName::Lock title detail>
                {help_step("teams/self-service.md#policies")}
            </Empty>
        })
    } else {
        table(list, is_first_page, now)
    };
    erased(view! {
        <header class="row">
            <h1>{text.title}</h1>
            {buttons}
        </header>
        <p class="soft">{text.intro}</p>
        {unreadable}
        <div class="panel">{content}</div>
    })
}

fn table(list: PolicyList, is_first_page: bool, now: Timestamp) -> AnyView {
    let text = &messages().policy_editor;
    let link = |after: String| routes::policies(&PoliciesQuery { after }).to_string();
    let next = list.next.map(|scope| link(scope.to_string()));
    let first = ViewFn::from(move || {
        (!is_first_page).then(|| view! { <a href=link(String::new())>{text.first_page}</a> })
    });
    let pager = (next.is_some() || !is_first_page)
        .then(|| view! { <Pager summary="" previous=None next middle=first /> });
    let rows = list.policies.into_iter().map(|stored| row(stored, now)).collect_view();
    erased(view! {
        <table class="tbl">
            <caption class="vh">{text.title}</caption>
            <thead>
                <tr>
                    <th scope="col">{text.team}</th>
                    <th scope="col">{text.restrictions}</th>
                    <th scope="col" class="opt">
                        {text.changed}
                    </th>
                </tr>
            </thead>
            <tbody>{rows}</tbody>
        </table>
        {pager}
    })
}

fn row(
    StoredPolicy { policy, updated_by, updated_at, .. }: StoredPolicy,
    now: Timestamp,
) -> impl IntoView {
    let labels: Vec<&str> =
        details::restrictions(&policy).into_iter().map(|(label, _)| label).collect();
    let summary = if labels.is_empty() {
        messages().policy_editor.unrestricted.to_owned()
    } else {
        labels.join(" · ")
    };
    let href = routes::policy(&policy.scope).to_string();
    view! {
        <tr>
            <th scope="row">
                <a href=href>{(messages().access.scope)(&policy.scope)}</a>
                " "
                <span class="soft">{policy.team}</span>
            </th>
            <td class="soft">{summary}</td>
            <td class="opt soft">
                <Ago at=updated_at now />
                " · "
                {updated_by}
            </td>
        </tr>
    }
}
