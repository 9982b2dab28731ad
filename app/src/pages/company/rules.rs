//! Rules that map groups to roles. A new rule grants nothing until it is enforced.

use leptos::{either::Either, prelude::*};
use menagerie_model::access::{EVERYBODY, GroupRule, GroupRuleForm};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    pages::access::roles,
    state::use_query,
    ui::{Badge, Field, Shape},
};

/// The table, and the form that adds to it.
#[component]
pub fn Rules(rules: Vec<GroupRule>, scopes: Vec<String>) -> impl IntoView {
    let w = &words().access;
    let c = &w.company_page;
    let table = if rules.is_empty() {
        Either::Left(view! { <p class="body soft">{c.no_rules}</p> })
    } else {
        let rows = rules.into_iter().map(|rule| view! { <Row rule/> }).collect_view();
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby="rules">
                <table class="tbl ppl">
                    <caption class="vh">{c.caption}</caption>
                    <thead><tr><th scope="col">{c.group}</th><th scope="col">{w.people_page.bindings}</th><th scope="col">{c.state}</th></tr></thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    view! {
        <section class="panel" aria-labelledby="rules">
            <header><h2 id="rules">{c.rules}</h2><span class="dim">{c.rules_note}</span></header>
            {table}
            <New scopes/>
        </section>
    }
}

/// The form that adds a rule. It is prefilled from the URL, by a group's link or after rejected input.
#[component]
fn New(scopes: Vec<String>) -> impl IntoView {
    let w = &words().access;
    let c = &w.company_page;
    let typed = use_query::<GroupRuleForm>();
    let form = move || {
        let GroupRuleForm { group, role, scope } = typed.get();
        view! {
            <form method="post" action=routes::company_rules().to_string() class="body row binder">
                <Field name="group" label=c.group value=group hint=c.group_hint/>
                <Field name="role" label=w.people_page.role value=role choices=roles(None)/>
                <Field name="scope" label=w.people_page.scope value=scope hint=w.scope_hint list=scopes.clone()/>
                <button class="btn">{c.add}</button>
            </form>
        }
    };
    view! { {form} }
}

#[component]
fn Row(rule: GroupRule) -> impl IntoView {
    let w = words();
    let c = &w.access.company_page;
    let (shape, state, change, word) = match rule.in_force {
        true => (Shape::Ok, c.in_force, "suspend", c.suspend),
        false => (Shape::Stopped, c.tried, "enforce", c.enforce),
    };
    let group = if rule.group == EVERYBODY { c.everybody.to_owned() } else { rule.group };
    let button = |change: &'static str, word: &'static str| {
        let label = format!("{word}: {group}");
        view! { <form method="post" action=routes::company_rule(&rule.id, change).to_string()><button class="btn s" aria-label=label>{word}</button></form> }
    };
    let actions = rule.removable.then(|| view! { {button(change, word)} " " {button("remove", w.access.people_page.unbind)} });
    view! {
        <tr>
            <th scope="row" class="wraps">{group.clone()}</th>
            <td>{(w.shell.role)(rule.binding.role)} " " <span class="soft">{(w.access.scope)(&rule.binding)}</span></td>
            <td><span class="row"><Badge shape word=state/> {actions}</span></td>
        </tr>
    }
}
