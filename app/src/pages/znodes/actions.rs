//! The actions on the selected znode or, if none is allowed, a link to the reason.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    EnsembleName, Verb,
    znode::{ZnodePath, change::ZnodeAction, compare::CompareQuery, search::FindQuery},
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Icon, IconName},
};

/// The most common action as a button, and the others in a menu.
#[component]
pub fn Actions(name: EnsembleName, path: ZnodePath, actions: Vec<ZnodeAction>) -> impl IntoView {
    let text = &messages().znode_change;
    let link = |action: ZnodeAction, class: &'static str, key: Option<&'static str>| {
        let icon = match action {
            ZnodeAction::Write | ZnodeAction::Acl | ZnodeAction::Quota => IconName::Edit,
            ZnodeAction::Create => IconName::Plus,
            ZnodeAction::Copy => IconName::File,
            ZnodeAction::Move => IconName::Right,
            ZnodeAction::Delete | ZnodeAction::Clear => IconName::Cross,
        };
        let href = routes::znode_change(&name, action, path.as_str()).to_string();
        view! { <a class=class href=href data-key=key><Icon name=icon/>{(text.open)(action)}</a> }
    };
    let first = match actions.first() {
        Some(first) => Either::Right(link(*first, "btn s", Some("e"))),
        None => {
            let explain_url = routes::explain_access(Verb::ZnodeWrite, &format!("{name}:{path}")).to_string();
            Either::Left(view! { <a class="btn s" href=explain_url><Icon name=IconName::Lock/>{(text.open)(ZnodeAction::Write)}</a> })
        }
    };
    let import = (!actions.is_empty()).then(|| {
        let href = routes::import_znodes(&name).to_string();
        view! { <a href=href><Icon name=IconName::Up/>{messages().znode_import.open}</a> }
    });
    let others = actions.iter().skip(1).map(|action| link(*action, "", None)).collect_view();
    let export = routes::export_znodes(&name, path.as_str()).to_string();
    let compare = routes::compare_znodes(&name, &CompareQuery { path: path.to_string(), ..CompareQuery::default() }).to_string();
    let find = routes::find_znodes(&name, &FindQuery { path: path.to_string(), ..FindQuery::default() }).to_string();
    view! {
        {first}
        <details class="facet">
            <summary class="btn s" aria-label=text.more>{messages().shell.more}<Icon name=IconName::Down/></summary>
            <div class="float menu">
                {others}
                <a href=export rel="external" download=""><Icon name=IconName::Down/>{text.export}</a>
                {import}
                <a href=compare><Icon name=IconName::Scale/>{messages().znode_compare.open_with}</a>
                <a href=find><Icon name=IconName::Search/>{messages().znode_search.open_below}</a>
            </div>
        </details>
    }
}
