//! The path bar: a link to each ancestor, and a field that opens any path.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    EnsembleName,
    znode::{ZnodePath, ZnodeQuery, usage_page::UsageQuery, visible},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Icon, IconName},
};

#[component]
pub fn Bar(name: EnsembleName, path: String) -> impl IntoView {
    let w = &words().znodes;
    let here = ZnodePath::parse_input(&path).unwrap_or_else(|_| ZnodePath::root());
    let last = here.ancestry().len() - 1;
    let own = name.clone();
    let parts = here.ancestry().into_iter().enumerate().map(|(i, path)| part(&own, path, i == last)).collect_view();
    let usage = routes::znode_usage(&name, &UsageQuery { path: here.to_string(), ..UsageQuery::default() }).to_string();
    let action = routes::znodes(&name, &ZnodeQuery::default()).to_string();
    view! {
        <div class="bar">
            <nav class="path" aria-label=w.path>
                <ol>{parts}</ol>
            </nav>
            <form class="find" role="search" method="get" action=action>
                <label>
                    <Icon name=IconName::Search/>
                    <span class="vh">{w.open_path}</span>
                    <input class="in mono" type="search" name="path" value=path placeholder=w.open_path spellcheck="false" autocomplete="off"/>
                </label>
                <button class="vh">{w.go}</button>
            </form>
            <a class="btn" href=usage><Icon name=IconName::Fleet/>{words().znode_usage.open}</a>
        </div>
    }
}

fn part(name: &EnsembleName, path: ZnodePath, last: bool) -> impl IntoView + use<> {
    let text = if path.name().is_empty() { "/".to_owned() } else { visible(path.name()) };
    if last {
        return Either::Left(view! { <li aria-current="page">{text}</li> });
    }
    let href = routes::znode(name, path.as_str());
    Either::Right(view! { <li><a href=href.to_string()>{text}</a></li> })
}
