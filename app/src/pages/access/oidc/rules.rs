//! Rules that map groups to roles. A new rule grants nothing until it is enforced.

use leptos::{either::Either, prelude::*};
use menagerie_model::access::{ANY_GROUP, GroupRule};
use menagerie_routes as routes;
use menagerie_view::access::oidc::GroupRuleForm;

use crate::{
    i18n::messages,
    pages::access::users::role_choices,
    state::use_query,
    ui::{Badge, Field, Shape},
};

/// The table, and the form that adds to it.
#[component]
pub fn Rules(rules: Vec<GroupRule>, scopes: Vec<String>) -> impl IntoView {
    let text = &messages().access;
    let page_text = &text.oidc_page;
    let table = if rules.is_empty() {
        Either::Left(view! { <p class="body soft">{page_text.no_rules}</p> })
    } else {
        let rows = rules.into_iter().map(|rule| view! { <Row rule /> }).collect_view();
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby="rules">
                <table class="tbl ppl">
                    <caption class="vh">{page_text.caption}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{page_text.group}</th>
                            <th scope="col">{text.users_page.bindings}</th>
                            <th scope="col">{page_text.state}</th>
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    view! {
        <section class="panel" aria-labelledby="rules">
            <header>
                <h2 id="rules">{page_text.rules}</h2>
                <span class="dim">{page_text.rules_note}</span>
            </header>
            {table}
            <AddRule scopes />
        </section>
    }
}

/// The form that adds a rule. It is prefilled from the URL, by a group's link or after rejected
/// input.
#[component]
fn AddRule(scopes: Vec<String>) -> impl IntoView {
    let text = &messages().access;
    let page_text = &text.oidc_page;
    let query = use_query::<GroupRuleForm>();
    let form = move || {
        let GroupRuleForm { group, role, scope } = query.get();
        view! {
            <form method="post" action=routes::oidc_rules().to_string() class="body row binder">
                <Field name="group" label=page_text.group value=group hint=page_text.group_hint />
                <Field
                    name="role"
                    label=text.users_page.role
                    value=role
                    choices=role_choices(None)
                />
                <Field
                    name="scope"
                    label=text.users_page.scope
                    value=scope
                    hint=text.scope_hint
                    list=scopes.clone()
                />
                <button class="btn">{page_text.add}</button>
            </form>
        }
    };
    view! { {form} }
}

#[component]
fn Row(rule: GroupRule) -> impl IntoView {
    let text = messages();
    let page_text = &text.access.oidc_page;
    let (shape, state, change, caption) = match rule.enforced {
        true => (Shape::Ok, page_text.enforced, "suspend", page_text.suspend),
        false => (Shape::Stopped, page_text.trial, "enforce", page_text.enforce),
    };
    let group = if rule.group == ANY_GROUP { page_text.all_users.to_owned() } else { rule.group };
    let button = |change: &'static str, caption: &'static str| {
        let label = format!("{caption}: {group}");
        view! {
            <form method="post" action=routes::oidc_rule(&rule.id, change).to_string()>
                <button class="btn s" aria-label=label>
                    {caption}
                </button>
            </form>
        }
    };
    let actions = rule.removable.then(|| {
        view! {
            {button(change, caption)}
            " "
            {button("remove", text.access.users_page.unbind)}
        }
    });
    view! {
        <tr>
            <th scope="row" class="wraps">
                {group.clone()}
            </th>
            <td>
                {(text.shell.role)(rule.binding.role)} " "
                <span class="soft">{(text.access.binding_scope)(&rule.binding)}</span>
            </td>
            <td>
                <span class="row">
                    <Badge shape label=state />
                    {actions}
                </span>
            </td>
        </tr>
    }
}
