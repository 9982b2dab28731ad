//! The choice of the member to replace. A serving member can be selected only if the members' data differs.

use leptos::prelude::*;
use menagerie_model::{EnsemblePage, Member, action::ActionKind};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::{EnsemblePulse, EnsembleTitle},
    server_fns,
    state::use_ensemble_name,
    ui::{Loaded, Panel},
};

#[component]
pub fn MemberChoice() -> impl IntoView {
    let name = use_ensemble_name();
    let page = server_fns::ask(move || name.get(), server_fns::get_ensemble);
    view! { <Loaded resource=page now=|page: &EnsemblePage| Some(page.now) view=|page| view! { <Members page/> }/> }
}

#[component]
fn Members(page: EnsemblePage) -> impl IntoView {
    let (w, p) = (&words().replace, &words().plan);
    let status = page.status;
    let name = status.name.clone();
    let differs = status.findings.iter().any(|finding| finding.data_differs().is_some());
    let lost = |member: &&Member| !member.state.serves() && !status.is_unwanted(member);
    let first = status.members.iter().find(lost).map(|member| member.myid).or(status.odd_one());
    let card = |member: Member| view! { <One open=differs || !member.state.serves() chosen=first == Some(member.myid) member/> };
    let cards = status.members.into_iter().map(card).collect_view();
    view! {
        <header class="row">
            <h1>{(p.title_of)(ActionKind::Replace)} " " <EnsembleTitle name=name.clone()/></h1>
            <EnsemblePulse name=name.clone()/>
            <span class="tag">{name.cluster.clone()}</span>
        </header>
        <Panel id="members" title=w.choose note=w.choose_note>
            <form class="body stack" method="get" action=routes::replace(&name, None).to_string()>
                <fieldset>
                    <legend class="vh">{w.choose}</legend>
                    <div class="pick">{cards}</div>
                </fieldset>
                <div class="row">
                    <button class="btn primary">{p.plan_it}</button>
                    <a class="btn plain" data-key="Escape" href=routes::ensemble(&name).to_string()>{p.cancel}</a>
                </div>
            </form>
        </Panel>
    }
}

#[component]
fn One(member: Member, open: bool, chosen: bool) -> impl IntoView {
    let so = (words().replace.member)(&member);
    view! {
        <label>
            <b>
                <input type="radio" name="member" value=member.myid.to_string() required="" disabled=!open checked=chosen/>
                {format!("{} · {}", member.myid, member.pod)}
            </b>
            <span class="soft small">{so}</span>
        </label>
    }
}
