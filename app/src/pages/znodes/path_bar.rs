//! The path bar: a link to each ancestor, and a field that opens any path.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    EnsembleName,
    znode::{ZnodePath, ZnodeQuery, escape_invisible, usage_page::UsageQuery},
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Icon, IconName},
};

#[component]
pub fn PathBar(name: EnsembleName, path: String) -> impl IntoView {
    let text = &messages().znodes;
    let current = ZnodePath::parse_input(&path).unwrap_or_else(|_| ZnodePath::root());
    let last = current.ancestry().len() - 1;
    let ensemble = name.clone();
    let segments = current.ancestry().into_iter().enumerate().map(|(i, path)| segment(&ensemble, path, i == last)).collect_view();
    let usage = routes::znode_usage(&name, &UsageQuery { path: current.to_string(), ..UsageQuery::default() }).to_string();
    let action = routes::znodes(&name, &ZnodeQuery::default()).to_string();
    view! {
        <div class="bar">
            <nav class="path" aria-label=text.path>
                <ol>{segments}</ol>
            </nav>
            <form class="find" role="search" method="get" action=action>
                <label>
                    <Icon name=IconName::Search/>
                    <span class="vh">{text.open_path}</span>
                    <input class="in mono" type="search" name="path" value=path placeholder=text.open_path spellcheck="false" autocomplete="off"/>
                </label>
                <button class="vh">{text.submit}</button>
            </form>
            <a class="btn" href=usage><Icon name=IconName::Fleet/>{messages().znode_usage.open}</a>
        </div>
    }
}

fn segment(name: &EnsembleName, path: ZnodePath, is_last: bool) -> impl IntoView + use<> {
    let text = if path.name().is_empty() { "/".to_owned() } else { escape_invisible(path.name()) };
    if is_last {
        return Either::Left(view! { <li aria-current="page">{text}</li> });
    }
    let href = routes::znode(name, path.as_str());
    Either::Right(view! { <li><a href=href.to_string()>{text}</a></li> })
}
