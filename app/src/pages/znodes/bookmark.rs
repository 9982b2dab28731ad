//! The bookmarks above the tree. Their form is posted in the background, because loading the page
//! again would close the tree's branches.

use leptos::{
    ev::SubmitEvent, prelude::*, server_fn::request::browser::Request, task::spawn_local,
    web_sys::js_sys::encode_uri_component,
};
use menagerie_model::{
    EnsembleName,
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;

use super::{dom::closest, explorer::Explorer};
use crate::{
    i18n::messages,
    ui::{Icon, IconName},
};

/// Links to the bookmarks, and a button that adds the selected znode.
#[component]
pub fn Bookmarks(name: EnsembleName, current: ZnodePath, paths: Vec<ZnodePath>) -> impl IntoView {
    let text = &messages().znodes;
    let add = (current.depth() > 0 && !paths.contains(&current)).then(|| {
        view! {
            <button class="btn s">
                <Icon name=IconName::Plus />
                {text.bookmark}
            </button>
        }
    });
    let links = paths.iter().map(|path| {
        let label = escape_invisible(path.as_str());
        view! {
            <span class="join">
                <a
                    class="btn s mono"
                    href=routes::znode(&name, path.as_str()).to_string()
                    data-noscroll=""
                    title=label.clone()
                >
                    <span class="cut">{label.clone()}</span>
                </a>
                <button
                    class="btn s"
                    name="remove"
                    value=path.to_string()
                    aria-label=(text.unbookmark)(&label)
                >
                    <Icon name=IconName::Cross />
                </button>
            </span>
        }
    });
    view! {
        <form
            class="row bookmarks"
            method="post"
            action=routes::bookmark_znode(&name).to_string()
            aria-label=text.bookmarks
        >
            <input type="hidden" name="path" value=current.to_string() />
            {links.collect_view()}
            {add}
        </form>
    }
}

/// Returns the handler of the form's submit event.
pub fn submit_handler(explorer: Explorer) -> impl Fn(SubmitEvent) {
    let has_failed = StoredValue::new(false);
    move |event: SubmitEvent| {
        let url = closest(&event, "form.bookmarks").and_then(|form| form.get_attribute("action"));
        let (Some(url), Some(button), false) = (url, event.submitter(), has_failed.get_value())
        else {
            return;
        };
        event.prevent_default();
        // The button is about to be removed.
        explorer.tree.focus();
        let removed = button.get_attribute("value").and_then(|path| ZnodePath::parse(&path).ok());
        let is_added = removed.is_none();
        let path = removed.unwrap_or_else(|| explorer.path.get_untracked());
        spawn_local(async move {
            let field = if is_added { "path" } else { "remove" };
            let is_saved = post(&url, field, &path).await;
            let Some(mut paths) = explorer.bookmarks.try_get_untracked().flatten() else { return };
            if is_saved {
                paths.retain(|other| *other != path);
                if is_added {
                    let index = paths.partition_point(|other| *other < path);
                    paths.insert(index, path);
                }
                explorer.bookmarks.set(Some(paths));
            } else {
                // A plain post leads to the page that says what is wrong.
                has_failed.set_value(true);
                button.click();
            }
        });
    }
}

async fn post(url: &str, field: &str, path: &ZnodePath) -> bool {
    let body =
        format!("background=yes&{field}={}", String::from(encode_uri_component(path.as_str())));
    let Ok(request) =
        Request::post(url).header("content-type", "application/x-www-form-urlencoded").body(body)
    else {
        return false;
    };
    request.send().await.is_ok_and(|response| response.status() == 204)
}
