//! The what-if page: which ensembles would lose fault tolerance, quorum or data if a node, a zone or some pods failed.

use leptos::prelude::*;
use menagerie_model::fleet::what_if::{AffectedEnsemble, FailureDomain, Loss, WhatIfPage, WhatIfQuery};
use menagerie_routes as routes;

use crate::{
    components::{PageTitle, QuorumBarView},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_query},
    ui::{Badge, Field, Loaded, Note, Panel, Shape},
};

#[component]
pub fn WhatIf() -> impl IntoView {
    let text = &messages().what_if;
    let query = use_query::<WhatIfQuery>();
    let page = server_fns::page_resource(move || query.get(), server_fns::what_if);
    subscribe_layout();
    view! {
        <PageTitle text=text.title/>
        <div class="view objects-page alerts-page">
            <header class="row"><h1>{text.title}</h1><span class="dim">{text.note}</span></header>
            <Loaded resource=page now=|_: &WhatIfPage| None view=move |page| view! { <Body page query=query.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: WhatIfPage, query: WhatIfQuery) -> impl IntoView {
    let text = &messages().what_if;
    let names = |is_zone: bool| {
        page.domains.iter().filter(|domain| domain.is_zone == is_zone).map(|domain| domain.name.clone()).collect::<Vec<_>>()
    };
    let nodes = names(false);
    let zones = names(true);
    let affected = page.affected.map(|ensembles| {
        let empty = ensembles.is_empty().then(|| view! { <p class="more">{text.unaffected}</p> });
        view! { <Panel id="affected" title=text.affected note=text.assumptions><ul class="others">{ensembles.into_iter().map(affected_row).collect_view()}</ul>{empty}</Panel> }
    });
    let empty = page.domains.is_empty().then(|| view! { <p class="more">{text.no_domains}</p> });
    view! {
        <div class="panel">
            <form method="get" action=routes::what_if(&WhatIfQuery::default()).to_string() class="body fields">
                <Field name="nodes" label=text.nodes value=query.nodes hint=text.list_hint list=nodes/>
                <Field name="zones" label=text.zones value=query.zones list=zones/>
                <Field name="pods" label=text.pods value=query.pods hint=text.pods_hint/>
                <div class="row">
                    <button class="btn primary">{text.show}</button>
                    {(!query.cluster.is_empty()).then(|| view! {
                        <label class="check"><input type="checkbox" name="cluster" value=query.cluster.clone() checked=true/><span>{query.cluster.clone()}</span></label>
                    })}
                </div>
            </form>
        </div>
        {(!page.unmatched.is_empty()).then(|| view! { <Note shape=Shape::Warn title=(text.unmatched)(&page.unmatched) detail=text.unmatched_advice/> })}
        {affected}
        <Panel id="domains" title=text.domains note=text.domains_note><ul class="others">{page.domains.into_iter().map(domain_row).collect_view()}</ul>{empty}</Panel>
    }
}

fn affected_row(affected: AffectedEnsemble) -> impl IntoView {
    view! {
        <li>
            <div>
                <div class="row">{badge(affected.loss)}<a href=routes::ensemble(&affected.ensemble).to_string()><strong>{affected.ensemble.to_string()}</strong></a></div>
                <p class="soft">{affected.pods.join(", ")}</p>
            </div>
            <QuorumBarView bar=affected.after/>
        </li>
    }
}

fn domain_row(domain: FailureDomain) -> impl IntoView {
    let text = &messages().what_if;
    let mut query = WhatIfQuery { cluster: domain.cluster.clone(), ..WhatIfQuery::default() };
    (if domain.is_zone { &mut query.zones } else { &mut query.nodes }).clone_from(&domain.name);
    view! {
        <li>
            <div class="row">
                <a href=routes::what_if(&query).to_string()><strong>{domain.name}</strong></a>
                <span class="dim">{if domain.is_zone { text.zone } else { text.node }} " · " {domain.cluster}</span>
                {domain.is_cordoned.then(|| view! { <span class="tag" data-s="warn">{text.cordoned}</span> })}
            </div>
            <span class="row">{badge(domain.worst)}<span class="soft">{(text.ensembles)(domain.ensembles)}</span></span>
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
    view! { <Badge shape label=(messages().what_if.loss)(loss)/> }
}
