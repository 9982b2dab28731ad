//! The selected znode's kind and actions, and its data in a suitable format.

use leptos::{
    either::{Either, EitherOf3},
    prelude::*,
};
use menagerie_model::{
    EnsembleName, Verb,
    znode::{
        DataView, DisplayMode, ZnodePath, ZnodeQuery, change::ZnodeAction, compare::CompareQuery, escape_invisible, page::ZnodePage,
        search::FindQuery,
    },
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Icon, IconName},
};

#[component]
pub fn Data(page: ZnodePage, query: ZnodeQuery) -> impl IntoView {
    let text = &messages().znodes;
    let kind = if page.stat.is_ephemeral() {
        Either::Left(view! { <span class="tag"><Icon name=IconName::Bolt/>{text.ephemeral}</span> })
    } else {
        Either::Right(view! { <span class="tag">{text.persistent}</span> })
    };
    let path = escape_invisible(page.path.as_str());
    let body = match page.data.clone() {
        None => EitherOf3::A(view! { <p class="data soft">{text.denied}</p> }),
        Some(data) if data.bytes == 0 && data.format.is_none() => {
            EitherOf3::B(view! { <p class="data soft">{if data.is_null { text.null_data } else { text.no_data }}</p> })
        }
        Some(data) => EitherOf3::C(view! { <DataViewer page=page.clone() data query/> }),
    };
    view! {
        <section class="panel" aria-labelledby="znode">
            <header>
                <h2 id="znode" class="mono">{path}</h2>
                {kind}
                <span class="tag">{(text.version)(page.stat.version)}</span>
                <span class="row end"><Actions name=page.ensemble.clone() path=page.path.clone() actions=page.actions.clone()/></span>
            </header>
            {body}
        </section>
    }
}

#[component]
fn DataViewer(page: ZnodePage, data: DataView, query: ZnodeQuery) -> impl IntoView {
    let text = &messages().znodes;
    let modes = data.forms.iter().map(|mode| {
        let href = routes::znodes(&page.ensemble, &ZnodeQuery { form: mode.key().into(), ..query.clone() }).to_string();
        let name = data.format.filter(|_| *mode == DisplayMode::Decoded).map_or_else(|| (text.form)(*mode), text.format);
        view! { <a class="btn s" href=href aria-current=(*mode == data.form).then_some("true")>{name}</a> }
    });
    let total = data.compression.filter(|_| data.form != DisplayMode::Raw).map_or(data.bytes, |(_, decompressed)| decompressed);
    let size = if data.shown_bytes < total { (text.truncated)(data.shown_bytes, total) } else { (text.bytes)(total) };
    let download_url = routes::znode_data(&page.ensemble, page.path.as_str()).to_string();
    let class = if matches!(data.form, DisplayMode::Hex | DisplayMode::Raw) { "code hex" } else { "code" };
    view! {
        <div class="vw">
            <span class="join" role="group" aria-label=text.show_as>{modes.collect_view()}</span>
            <span class="dim end">{data.compression.map(|(compression, _)| format!("{}, ", compression.name()))}{size}" · "<a href=download_url rel="external" download="">{text.download}</a></span>
        </div>
        // The HTML parser drops a line break that directly follows `<pre>`.
        <div class="data"><pre class=class tabindex="0" role="region" aria-label=text.data><span>{data.text}</span></pre></div>
    }
}

/// The selected znode's actions: the most common as a button, the others in a menu. If none is allowed, the button links to the reason.
#[component]
fn Actions(name: EnsembleName, path: ZnodePath, actions: Vec<ZnodeAction>) -> impl IntoView {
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
