//! Users who have signed in through OIDC: their groups, the roles that these grant, and the roles that unenforced rules would add.

use leptos::{either::Either, prelude::*};
use leptos_router::components::Form;
use menagerie_model::{
    Timestamp,
    access::{CompanyPerson, CompanyQuery, GroupRule, GroupRuleForm, PeopleQuery},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Ago, Icon, IconName},
};

/// The most recent users, with a search for the others.
#[component]
pub fn People(people: Vec<CompanyPerson>, rules: Vec<GroupRule>, matched: u32, q: String, now: Timestamp) -> impl IntoView {
    let w = &words().access;
    let c = &w.company_page;
    let shown = people.len() as u64;
    let list = if people.is_empty() {
        Either::Left(view! { <p class="body soft">{if q.is_empty() { c.nobody } else { w.people_page.nothing }}</p> })
    } else {
        let rows = people.into_iter().map(|person| view! { <Row person rules=rules.clone() now/> }).collect_view();
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby="came">
                <table class="tbl ppl">
                    <caption class="vh">{c.people_caption}</caption>
                    <thead><tr><th scope="col">{w.people_page.person}</th><th scope="col">{c.groups}</th><th scope="col">{c.gives}</th></tr></thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    view! {
        <section class="panel" aria-labelledby="came">
            <header><h2 id="came">{c.people}</h2><span class="dim">{(c.shown)(shown, matched.into())}</span></header>
            <Form method="GET" action=routes::company(&CompanyQuery::default()).to_string() attr:class="filters" attr:role="search">
                <label class="find"><Icon name=IconName::Search/><span class="vh">{c.search}</span><input class="in" type="search" name="q" placeholder=c.search value=q/></label>
                <button class="btn s">{w.people_page.apply}</button>
            </Form>
            {list}
        </section>
    }
}

#[component]
fn Row(person: CompanyPerson, rules: Vec<GroupRule>, now: Timestamp) -> impl IntoView {
    let w = &words().access;
    let c = &w.company_page;
    let account = routes::people(&PeopleQuery { open: person.account.0.clone(), ..PeopleQuery::default() }).to_string();
    let said = |in_force: bool| {
        let met = rules.iter().filter(|rule| rule.in_force == in_force && rule.meets(&person.groups));
        met.map(|rule| format!("{} {}", (words().shell.role)(rule.binding.role), (w.scope)(&rule.binding))).collect::<Vec<_>>().join(", ")
    };
    let (now_gives, would_add) = (said(true), said(false));
    let groups = person.groups.iter().map(|group| {
        let href = routes::company_again(&GroupRuleForm { group: group.clone(), ..GroupRuleForm::default() }).to_string();
        view! { <a class="bind" title=c.rule_for href=href>{group.clone()}</a> }
    });
    view! {
        <tr>
            <th scope="row"><a class="go" href=account>{person.name.clone()}</a> <span class="why"><Ago at=person.seen_at now/></span></th>
            <td class="wraps">
                {if person.groups.is_empty() { Either::Left(view! { <span class="dim">{c.no_groups}</span> }) } else { Either::Right(groups.collect_view()) }}
                <details class="claims"><summary class="dim small">{c.claims}</summary><pre class="mono small">{person.claims.clone()}</pre></details>
            </td>
            <td>
                {if now_gives.is_empty() { c.gives_nothing.to_owned() } else { now_gives }}
                {(!would_add.is_empty()).then(|| view! { <span class="why">{(c.would_add)(&would_add)}</span> })}
            </td>
        </tr>
    }
}
