//! The what-if page: which ensembles would lose fault tolerance, quorum or data if a node, a zone or some pods failed.

use leptos::prelude::*;
use menagerie_model::fleet::what_if::{Affected, Domain, Loss, WhatIfPage, WhatIfQuery};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::{PageTitle, QuorumStrip},
    server_fns,
    state::{follow_panel, use_query},
    ui::{Badge, Field, Loaded, Note, Panel, Shape},
};

#[component]
pub fn WhatIf() -> impl IntoView {
    let (w, query) = (&words().what_if, use_query::<WhatIfQuery>());
    let page = server_fns::ask(move || query.get(), server_fns::what_if);
    follow_panel();
    view! {
        <PageTitle text=w.title/>
        <div class="view objects-page alerts-page">
            <header class="row"><h1>{w.title}</h1><span class="dim">{w.note}</span></header>
            <Loaded resource=page now=|_: &WhatIfPage| None view=move |page| view! { <Body page query=query.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: WhatIfPage, query: WhatIfQuery) -> impl IntoView {
    let w = &words().what_if;
    let names = |is_zone: bool| page.domains.iter().filter(|one| one.is_zone == is_zone).map(|one| one.name.clone()).collect::<Vec<_>>();
    let (nodes, zones) = (names(false), names(true));
    let affected = page.affected.map(|all| {
        let none = all.is_empty().then(|| view! { <p class="more">{w.unaffected}</p> });
        view! { <Panel id="affected" title=w.affected note=w.assumes><ul class="others">{all.into_iter().map(affected).collect_view()}</ul>{none}</Panel> }
    });
    let none = page.domains.is_empty().then(|| view! { <p class="more">{w.no_domains}</p> });
    view! {
        <div class="panel">
            <form method="get" action=routes::what_if(&WhatIfQuery::default()).to_string() class="body fields">
                <Field name="nodes" label=w.nodes value=query.nodes hint=w.several list=nodes/>
                <Field name="zones" label=w.zones value=query.zones list=zones/>
                <Field name="pods" label=w.pods value=query.pods hint=w.pods_hint/>
                <div class="row">
                    <button class="btn primary">{w.show}</button>
                    {(!query.cluster.is_empty()).then(|| view! {
                        <label class="check"><input type="checkbox" name="cluster" value=query.cluster.clone() checked=true/><span>{query.cluster.clone()}</span></label>
                    })}
                </div>
            </form>
        </div>
        {(!page.unmatched.is_empty()).then(|| view! { <Note shape=Shape::Warn what=(w.unmatched)(&page.unmatched) so=w.unmatched_so/> })}
        {affected}
        <Panel id="domains" title=w.domains note=w.domains_note><ul class="others">{page.domains.into_iter().map(domain).collect_view()}</ul>{none}</Panel>
    }
}

fn affected(one: Affected) -> impl IntoView {
    view! {
        <li>
            <div>
                <div class="row">{badge(one.loss)}<a href=routes::ensemble(&one.ensemble).to_string()><strong>{one.ensemble.to_string()}</strong></a></div>
                <p class="soft">{one.pods.join(", ")}</p>
            </div>
            <QuorumStrip strip=one.after/>
        </li>
    }
}

fn domain(one: Domain) -> impl IntoView {
    let (w, mut query) = (&words().what_if, WhatIfQuery { cluster: one.cluster.clone(), ..WhatIfQuery::default() });
    (if one.is_zone { &mut query.zones } else { &mut query.nodes }).clone_from(&one.name);
    view! {
        <li>
            <div class="row">
                <a href=routes::what_if(&query).to_string()><strong>{one.name}</strong></a>
                <span class="dim">{if one.is_zone { w.zone } else { w.node }} " · " {one.cluster}</span>
                {one.is_cordoned.then(|| view! { <span class="tag" data-s="warn">{w.cordoned}</span> })}
            </div>
            <span class="row">{badge(one.worst)}<span class="soft">{(w.ensembles)(one.ensembles)}</span></span>
        </li>
    }
}

fn badge(loss: Loss) -> impl IntoView {
    let shape = match loss {
        Loss::Data | Loss::Quorum => Shape::Down,
        Loss::Unknown => Shape::Unknown,
        Loss::Margin => Shape::Risk,
        Loss::Nothing => Shape::Ok,
    };
    view! { <Badge shape word=(words().what_if.loss)(loss)/> }
}
