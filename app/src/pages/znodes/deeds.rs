//! The actions on the selected znode or, if none is allowed, a link to the reason.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    EnsembleName, Verb,
    znode::{ZnodePath, change::ZnodeDeed, compare::CompareQuery, search::FindQuery},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Icon, IconName},
};

/// The most common action as a button, and the others in a menu.
#[component]
pub fn Deeds(name: EnsembleName, path: ZnodePath, deeds: Vec<ZnodeDeed>) -> impl IntoView {
    let w = &words().znode_change;
    let link = |deed: ZnodeDeed, class: &'static str, key: Option<&'static str>| {
        let icon = match deed {
            ZnodeDeed::Write | ZnodeDeed::Acl | ZnodeDeed::Quota => IconName::Edit,
            ZnodeDeed::Create => IconName::Plus,
            ZnodeDeed::Copy => IconName::File,
            ZnodeDeed::Move => IconName::Right,
            ZnodeDeed::Delete | ZnodeDeed::Clear => IconName::Cross,
        };
        let href = routes::znode_change(&name, deed, path.as_str()).to_string();
        view! { <a class=class href=href data-key=key><Icon name=icon/>{(w.open)(deed)}</a> }
    };
    let first = match deeds.first() {
        Some(first) => Either::Right(link(*first, "btn s", Some("e"))),
        None => {
            let why = routes::why(Verb::ZnodeWrite, &format!("{name}:{path}")).to_string();
            Either::Left(view! { <a class="btn s" href=why><Icon name=IconName::Lock/>{(w.open)(ZnodeDeed::Write)}</a> })
        }
    };
    let import = (!deeds.is_empty()).then(|| {
        let href = routes::import_znodes(&name).to_string();
        view! { <a href=href><Icon name=IconName::Up/>{words().znode_import.open}</a> }
    });
    let others = deeds.iter().skip(1).map(|deed| link(*deed, "", None)).collect_view();
    let export = routes::export_znodes(&name, path.as_str()).to_string();
    let compare = routes::compare_znodes(&name, &CompareQuery { path: path.to_string(), ..CompareQuery::default() }).to_string();
    let find = routes::find_znodes(&name, &FindQuery { path: path.to_string(), ..FindQuery::default() }).to_string();
    view! {
        {first}
        <details class="facet">
            <summary class="btn s" aria-label=w.more>{words().shell.more}<Icon name=IconName::Down/></summary>
            <div class="float menu">
                {others}
                <a href=export rel="external" download=""><Icon name=IconName::Down/>{w.export}</a>
                {import}
                <a href=compare><Icon name=IconName::Scale/>{words().znode_compare.open_with}</a>
                <a href=find><Icon name=IconName::Search/>{words().znode_search.open_below}</a>
            </div>
        </details>
    }
}
