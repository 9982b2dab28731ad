//! The selected znode's kind, and its data in a suitable format.

use leptos::{
    either::{Either, EitherOf3},
    prelude::*,
};
use menagerie_model::znode::{DataView, DisplayMode, ZnodeQuery, escape_invisible, page::ZnodePage};
use menagerie_routes as routes;

use super::actions::Actions;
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
