//! The user's bookmarked znodes.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    znode::{ZnodePath, visible},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Icon, IconName},
};

/// Links to the bookmarks, and a button that adds the selected znode.
#[component]
pub fn Bookmarks(name: EnsembleName, here: ZnodePath, paths: Vec<ZnodePath>) -> impl IntoView {
    let w = &words().znodes;
    let add = (here.depth() > 0 && !paths.contains(&here))
        .then(|| view! { <button class="btn s"><Icon name=IconName::Plus/>{w.bookmark}</button> });
    let links = paths.iter().map(|path| {
        let shown = visible(path.as_str());
        view! {
            <span class="join">
                <a class="btn s mono" href=routes::znode(&name, path.as_str()).to_string() title=shown.clone()><span class="cut">{shown.clone()}</span></a>
                <button class="btn s" name="remove" value=path.to_string() aria-label=(w.unbookmark)(&shown)><Icon name=IconName::Cross/></button>
            </span>
        }
    });
    view! {
        <form class="row bookmarks" method="post" action=routes::bookmark_znode(&name).to_string() aria-label=w.bookmarks>
            <input type="hidden" name="path" value=here.to_string()/>
            {links.collect_view()}
            {add}
        </form>
    }
}
