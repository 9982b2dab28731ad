//! The selected znode's kind and actions, and its data in a suitable format or in the editor.

mod highlight;

use leptos::{either::Either, ev::MouseEvent, prelude::*};
use menagerie_model::{
    EnsembleName, Verb,
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;
use menagerie_view::znodes::{
    DataView, DisplayMode, ZnodeQuery, change::action::ZnodeAction, compare::CompareQuery,
    page::ZnodePage, search::FindQuery,
};

use crate::{
    adaptations::{erased, reactive},
    i18n::messages,
    pages::znodes::edit::{Draft, Editing, OtherDrafts, focus},
    ui::{Icon, IconName},
};

/// Each part follows only what it shows, so a live update closes no menu and moves neither the
/// scroll position nor the cursor.
#[component]
pub fn Data(
    #[prop(into)] page: Signal<ZnodePage>,
    #[prop(into)] query: Signal<ZnodeQuery>,
) -> impl IntoView {
    let text = &messages().znodes;
    let editing = expect_context::<Editing>();
    let znode = Memo::new(move |_| {
        page.with(|page| (page.ensemble.clone(), page.path.clone(), page.actions.clone()))
    });
    let draft = Memo::new(move |_| znode.with(|(name, path, _)| Draft::find(name, path)));
    let tags = move || {
        let stat = page.with(|page| page.stat.clone());
        let kind = if stat.is_ephemeral() {
            Either::Left(view! {
                <span class="tag">
                    <Icon name=IconName::Bolt />
                    {text.ephemeral}
                </span>
            })
        } else {
            Either::Right(view! { <span class="tag">{text.persistent}</span> })
        };
        view! {
            {kind}
            <span class="tag">{(text.version)(stat.version)}</span>
        }
    };
    let header = move || {
        let (name, path, actions) = znode.get();
        view! {
            <header>
                <h2 id="znode" class="mono">
                    {escape_invisible(path.as_str())}
                </h2>
                {reactive(tags)}
                <span class="row end">
                    <Actions editing name=name.clone() path=path.clone() actions />
                </span>
            </header>
            <OtherDrafts name path />
        }
    };
    let placeholder = Memo::new(move |_| {
        page.with(|page| match &page.data {
            None => Some(text.denied),
            Some(data) if data.bytes == 0 && data.format.is_none() => {
                Some(if data.is_null { text.null_data } else { text.no_data })
            }
            Some(_) => None,
        })
    });
    let body = move || match draft.get() {
        Some(draft) => draft.editor(editing),
        None => match placeholder.get() {
            Some(note) => erased(view! { <p class="data soft">{note}</p> }),
            None => viewer(page, query),
        },
    };
    view! {
        <section class="panel" aria-labelledby="znode">
            {reactive(header)}
            {reactive(body)}
        </section>
    }
}

fn viewer(page: Signal<ZnodePage>, query: Signal<ZnodeQuery>) -> AnyView {
    let shown = Memo::new(move |_| {
        page.with(|page| page.data.as_ref().map(|data| (data.form, data.text.clone())))
    });
    // The colours would multiply the size of the server's HTML.
    let is_mounted = RwSignal::new(false);
    Effect::new(move |_| is_mounted.set(true));
    let content = move || {
        let (form, text) = shown.get()?;
        let is_coloured =
            form == DisplayMode::Json && text.len() <= highlight::MAX_BYTES && is_mounted.get();
        // The HTML parser drops a line break that directly follows `<pre>`.
        Some(if is_coloured {
            highlight::json(&text)
        } else {
            erased(view! { <span>{text}</span> })
        })
    };
    let class = move || {
        if shown.with(|shown| matches!(shown, Some((DisplayMode::Hex | DisplayMode::Raw, _)))) {
            "code hex"
        } else {
            "code"
        }
    };
    erased(view! {
        {reactive(move || {
            page.with(|page| page.data.as_ref().map(|data| toolbar(page, data, &query.get())))
        })}
        <div class="data">
            <pre class=class tabindex="0" role="region" aria-label=messages().znodes.data>
                {reactive(content)}
            </pre>
        </div>
    })
}

fn toolbar(page: &ZnodePage, data: &DataView, query: &ZnodeQuery) -> AnyView {
    let text = &messages().znodes;
    let modes = data.forms.iter().map(|mode| {
        let href = routes::znodes(
            &page.ensemble,
            &ZnodeQuery { form: mode.into_str().into(), ..query.clone() },
        )
        .to_string();
        let name = match data.format {
            Some(format) if *mode == DisplayMode::Decoded => (text.format)(format),
            _ => (text.form)(*mode),
        };
        view! {
            <a
                class="btn s"
                href=href
                data-noscroll=""
                aria-current=(*mode == data.form).then_some("true")
            >
                {name}
            </a>
        }
    });
    let total = match data.compression {
        Some((_, decompressed)) if data.form != DisplayMode::Raw => decompressed,
        _ => data.bytes,
    };
    let size = if data.shown_bytes < total {
        (text.truncated)(data.shown_bytes, total)
    } else {
        (text.bytes)(total)
    };
    let download_url = routes::znode_data(&page.ensemble, page.path.as_str()).to_string();
    erased(view! {
        <div class="vw">
            <span class="join" role="group" aria-label=text.show_as>
                {modes.collect_view()}
            </span>
            <span class="dim end">
                {data.compression.map(|(compression, _)| format!("{}, ", compression.name()))}{size}
                " · "<a href=download_url rel="external" download="">
                    {text.download}
                </a>
            </span>
        </div>
    })
}

/// The selected znode's actions: the common ones as buttons, the others in a menu. If none is
/// allowed, a button links to the reason.
#[component]
fn Actions(
    editing: Editing,
    name: EnsembleName,
    path: ZnodePath,
    actions: Vec<ZnodeAction>,
) -> impl IntoView {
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
        let path = path.clone();
        let open = move |event: MouseEvent| {
            // Deleting children takes several rounds, which its page leads through.
            if action == ZnodeAction::Clear
                || event.ctrl_key()
                || event.meta_key()
                || event.shift_key()
            {
                return;
            }
            event.prevent_default();
            // The dialog can't return the focus to a link in a closed menu.
            focus("details.facet[open] > summary");
            editing.open(action, vec![path.clone()]);
        };
        view! {
            <a class=class href=href data-key=key on:click=open>
                <Icon name=icon />
                {(text.open)(action)}
            </a>
        }
    };
    let edit =
        actions.contains(&ZnodeAction::Write).then(|| link(ZnodeAction::Write, "btn s", Some("e")));
    let locked = actions.is_empty().then(|| {
        let explain_url =
            routes::explain_access(Verb::ZnodeWrite, &format!("{name}:{path}")).to_string();
        view! {
            <a class="btn s" href=explain_url>
                <Icon name=IconName::Lock />
                {(text.open)(ZnodeAction::Write)}
            </a>
        }
    });
    let (buttons, others): (Vec<ZnodeAction>, Vec<ZnodeAction>) = actions
        .iter()
        .filter(|action| **action != ZnodeAction::Write)
        .partition(|action| matches!(action, ZnodeAction::Create | ZnodeAction::Delete));
    let buttons = buttons.into_iter().map(|action| link(action, "btn s", None)).collect_view();
    let import = (!actions.is_empty()).then(|| {
        let href = routes::import_znodes(&name).to_string();
        view! {
            <a href=href>
                <Icon name=IconName::Up />
                {messages().znode_import.open}
            </a>
        }
    });
    let form = actions.contains(&ZnodeAction::Write).then(|| {
        let href = routes::znode_change(&name, ZnodeAction::Write, path.as_str()).to_string();
        view! {
            <a href=href>
                <Icon name=IconName::Up />
                {text.edit_in_form}
            </a>
        }
    });
    let others = others.into_iter().map(|action| link(action, "", None)).collect_view();
    let export = routes::export_znodes(&name, path.as_str()).to_string();
    let compare = routes::compare_znodes(
        &name,
        &CompareQuery { path: path.to_string(), ..CompareQuery::default() },
    )
    .to_string();
    let find =
        routes::find_znodes(&name, &FindQuery { path: path.to_string(), ..FindQuery::default() })
            .to_string();
    view! {
        {edit}
        {locked}
        {buttons}
        <details class="facet">
            <summary class="btn s">{text.more}<Icon name=IconName::Down /></summary>
            <div class="float menu">
                {others} {form} <a href=export rel="external">
                    <Icon name=IconName::Down />
                    {text.export}
                </a> {import} <a href=compare>
                    <Icon name=IconName::Scale />
                    {messages().znode_compare.open_with}
                </a> <a href=find>
                    <Icon name=IconName::Search />
                    {messages().znode_search.open_below}
                </a>
            </div>
        </details>
    }
}
