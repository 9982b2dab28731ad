//! The user's bookmarked znodes.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    znode::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Icon, IconName},
};

/// Links to the bookmarks, and a button that adds the selected znode.
#[component]
pub fn Bookmarks(name: EnsembleName, current: ZnodePath, paths: Vec<ZnodePath>) -> impl IntoView {
    let text = &messages().znodes;
    let add = (current.depth() > 0 && !paths.contains(&current))
        .then(|| view! { <button class="btn s"><Icon name=IconName::Plus/>{text.bookmark}</button> });
    let links = paths.iter().map(|path| {
        let label = escape_invisible(path.as_str());
        view! {
            <span class="join">
                <a class="btn s mono" href=routes::znode(&name, path.as_str()).to_string() title=label.clone()><span class="cut">{label.clone()}</span></a>
                <button class="btn s" name="remove" value=path.to_string() aria-label=(text.unbookmark)(&label)><Icon name=IconName::Cross/></button>
            </span>
        }
    });
    view! {
        <form class="row bookmarks" method="post" action=routes::bookmark_znode(&name).to_string() aria-label=text.bookmarks>
            <input type="hidden" name="path" value=current.to_string()/>
            {links.collect_view()}
            {add}
        </form>
    }
}
