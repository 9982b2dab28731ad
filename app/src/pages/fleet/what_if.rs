//! The what-if page: which ensembles would lose fault tolerance, quorum or data if a node, a zone
//! or some pods failed.

use leptos::prelude::*;
use menagerie_routes as routes;
use menagerie_routes::ListQuery;
use menagerie_view::fleet::what_if::{
    AffectedEnsemble, FailureDomain, Loss, WhatIfPage, WhatIfQuery, split_names, with_names,
    without_name,
};
use serde::Deserialize;

use crate::{
    adaptations::{erased, reactive},
    components::{PageTitle, QuorumBarView, form_target, list_filter, paginate},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_query},
    ui::{Badge, Icon, IconName, Loaded, Note, Panel, Shape},
};

/// A pod that the form adds to the selected ones.
#[derive(Clone, Default, PartialEq, Deserialize)]
#[serde(default)]
struct AddedPod {
    pod: String,
}

#[component]
pub fn WhatIf() -> impl IntoView {
    let text = &messages().what_if;
    let selected = use_query::<WhatIfQuery>();
    let added = use_query::<AddedPod>();
    let query = Memo::new(move |_| {
        let selected = selected.get();
        WhatIfQuery { pods: with_names(&selected.pods, &added.get().pod), ..selected }
    });
    let page = server_fns::page_resource(move || query.get(), server_fns::what_if);
    let list = use_query::<ListQuery>();
    subscribe_layout();
    view! {
        <PageTitle text=text.title />
        <div class="view objects-page what-if-page">
            <header class="row">
                <h1>{text.title}</h1>
                <span class="dim">{text.note}</span>
            </header>
            <Loaded
                resource=page
                now=|_: &WhatIfPage| None
                view=move |page| view! { <Body page list query=query.get_untracked() /> }
            />
        </div>
    }
}

#[component]
fn Body(page: WhatIfPage, list: Memo<ListQuery>, query: WhatIfQuery) -> impl IntoView {
    let text = &messages().what_if;
    let WhatIfPage { affected, unmatched, domains, pods } = page;
    let warning = (!unmatched.is_empty()).then(|| {
        let title = (text.unmatched)(&unmatched);
        view! { <Note shape=Shape::Warn title detail=text.unmatched_advice /> }
    });
    let selection = scenario(&query, pods);
    let filter = list_filter(routes::what_if(&query), list, text.filter);
    let rows = reactive(move || domain_list(&domains, &query, &list.get()));
    view! {
        <div class="halves">
            <Panel id="domains" title=text.domains note=text.domains_note>
                {filter}
                {rows}
            </Panel>
            <div class="stack">{selection}{warning}{affected.map(outcome)}</div>
        </div>
    }
}

/// Renders the selection, and the form that adds a pod.
fn scenario(query: &WhatIfQuery, pods: Vec<String>) -> AnyView {
    let text = &messages().what_if;
    let mut selection = chips(query, text.zone, |query| &mut query.zones);
    selection.extend(chips(query, text.node, |query| &mut query.nodes));
    selection.extend(chips(query, text.pod, |query| &mut query.pods));
    selection.extend((!query.cluster.is_empty()).then(|| {
        chip(text.only_in, &query.cluster, &routes::clear_field(query, |query| &mut query.cluster))
    }));
    let empty_url = routes::what_if(&WhatIfQuery::default()).to_string();
    let end = if query.is_empty() {
        erased(view! { <span class="soft">{text.nothing_selected}</span> })
    } else {
        erased(view! {
            <a class="btn plain s" href=empty_url>
                {messages().fleet.clear}
            </a>
        })
    };
    let (action, params) = form_target(&routes::what_if(query));
    let options: Vec<_> =
        pods.into_iter().map(|pod| view! { <option value=pod></option> }).collect();
    erased(view! {
        <Panel id="scenario" title=text.scenario>
            <form class="body stack" method="get" action=action>
                <div class="row">{selection}{end}</div>
                {params}
                <div class="row">
                    <label for="pods">{text.pods}</label>
                    <input
                        class="in"
                        id="pods"
                        name="pod"
                        list="known-pods"
                        required=""
                        autocomplete="off"
                        spellcheck="false"
                    />
                    <datalist id="known-pods">{options}</datalist>
                    <button class="btn">{text.show}</button>
                </div>
            </form>
        </Panel>
    })
}

fn chips(
    query: &WhatIfQuery,
    kind: &str,
    field: fn(&mut WhatIfQuery) -> &mut String,
) -> Vec<AnyView> {
    let mut remaining = query.clone();
    let names = field(&mut remaining).clone();
    let to_chip = |name: &str| {
        *field(&mut remaining) = without_name(&names, name);
        chip(kind, name, &remaining)
    };
    split_names(&names).map(to_chip).collect()
}

fn chip(kind: &str, name: &str, remaining: &WhatIfQuery) -> AnyView {
    let title = format!("{kind} {name}");
    let label = format!("{}: {title}", messages().what_if.remove);
    let href = routes::what_if(remaining).to_string();
    erased(view! {
        <a class="chip on" href=href aria-label=label data-noscroll="">
            <span class="cut">{title}</span>
            <Icon name=IconName::Cross />
        </a>
    })
}

fn outcome(ensembles: Vec<AffectedEnsemble>) -> AnyView {
    let text = &messages().what_if;
    let totals = ensembles
        .chunk_by(|a, b| a.loss == b.loss)
        .map(|group| badge(group[0].loss, (text.impact)(group[0].loss, group.len() as u32)));
    let totals: Vec<_> = totals.collect();
    let empty = ensembles.is_empty().then_some(text.unaffected);
    let rows: Vec<_> = ensembles.into_iter().map(affected_row).collect();
    erased(view! {
        <Panel id="affected" title=text.affected note=text.assumptions>
            <div class="body stack tight totals" role="status">
                {totals}
                {empty}
            </div>
            <ul class="others">{rows}</ul>
        </Panel>
    })
}

fn affected_row(affected: AffectedEnsemble) -> impl IntoView {
    view! {
        <li>
            <div>
                <div class="row">
                    {badge(affected.loss, (messages().what_if.loss)(affected.loss).into())}
                    <a href=routes::ensemble(&affected.ensemble).to_string()>
                        <strong>{affected.ensemble.to_string()}</strong>
                    </a>
                </div>
                <p class="soft">{affected.pods.join(", ")}</p>
            </div>
            <QuorumBarView bar=affected.after />
        </li>
    }
}

fn domain_list(domains: &[FailureDomain], query: &WhatIfQuery, list: &ListQuery) -> AnyView {
    if domains.is_empty() {
        return erased(view! { <p class="body soft">{messages().what_if.no_domains}</p> });
    }
    let matching: Vec<_> =
        domains.iter().filter(|domain| list.matches(&[&domain.name, &location(domain)])).collect();
    let (shown, pager) = paginate(&matching, &routes::what_if(query), list);
    let rows: Vec<_> = shown.iter().map(|domain| domain_row(domain, query, list)).collect();
    erased(view! {
        <ul class="domains">{rows}</ul>
        {pager}
    })
}

fn location(domain: &FailureDomain) -> String {
    let text = &messages().what_if;
    let kind = if domain.is_zone { text.zone } else { text.node };
    format!("{kind} · {}", domain.cluster)
}

fn domain_row(domain: &FailureDomain, query: &WhatIfQuery, list: &ListQuery) -> AnyView {
    let text = &messages().what_if;
    let is_selected = query.includes(domain);
    let href = list.append_to(&routes::what_if(&query.toggled(domain)));
    let verb = if is_selected { text.remove } else { text.add };
    erased(view! {
        <li>
            <a class="go" href=href aria-current=is_selected.then_some("true") data-noscroll="">
                <Icon name=IconName::Check />
                <span class="row">
                    <span class="vh">{verb}</span>
                    <strong>{domain.name.clone()}</strong>
                    <span class="soft">{location(domain)}</span>
                    {domain
                        .is_cordoned
                        .then(|| {
                            view! {
                                <span class="tag" data-s="warn">
                                    {text.cordoned}
                                </span>
                            }
                        })}
                    <span class="end">
                        {badge(domain.worst, (text.impact)(domain.worst, domain.ensembles))}
                    </span>
                </span>
            </a>
        </li>
    })
}

fn badge(loss: Loss, label: String) -> impl IntoView {
    let shape = match loss {
        Loss::Data | Loss::Quorum => Shape::Down,
        Loss::Unknown => Shape::Unknown,
        Loss::Margin => Shape::Risk,
        Loss::Nothing => Shape::Ok,
    };
    view! { <Badge shape label /> }
}
