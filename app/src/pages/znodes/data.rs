//! The selected znode's kind, and its data in a suitable format.

use leptos::{
    either::{Either, EitherOf3},
    prelude::*,
};
use menagerie_model::znode::{DataForm, DataView, ZnodeQuery, page::ZnodePage, visible};
use menagerie_routes as routes;

use super::deeds::Deeds;
use crate::{
    i18n::words,
    ui::{Icon, IconName},
};

#[component]
pub fn Data(page: ZnodePage, query: ZnodeQuery) -> impl IntoView {
    let w = &words().znodes;
    let kind = if page.stat.is_ephemeral() {
        Either::Left(view! { <span class="tag"><Icon name=IconName::Bolt/>{w.ephemeral}</span> })
    } else {
        Either::Right(view! { <span class="tag">{w.persistent}</span> })
    };
    let path = visible(page.path.as_str());
    let body = match page.data.clone() {
        None => EitherOf3::A(view! { <p class="data soft">{w.denied}</p> }),
        Some(data) if data.bytes == 0 && data.format.is_none() => {
            EitherOf3::B(view! { <p class="data soft">{if data.is_null { w.null_data } else { w.no_data }}</p> })
        }
        Some(data) => EitherOf3::C(view! { <Shown page=page.clone() data query/> }),
    };
    view! {
        <section class="panel" aria-labelledby="znode">
            <header>
                <h2 id="znode" class="mono">{path}</h2>
                {kind}
                <span class="tag">{(w.version)(page.stat.version)}</span>
                <span class="row end"><Deeds name=page.ensemble.clone() path=page.path.clone() deeds=page.deeds.clone()/></span>
            </header>
            {body}
        </section>
    }
}

#[component]
fn Shown(page: ZnodePage, data: DataView, query: ZnodeQuery) -> impl IntoView {
    let w = &words().znodes;
    let forms = data.forms.iter().map(|form| {
        let href = routes::znodes(&page.ensemble, &ZnodeQuery { form: form.key().into(), ..query.clone() }).to_string();
        let name = data.format.filter(|_| *form == DataForm::Decoded).map_or_else(|| (w.form)(*form), w.format);
        view! { <a class="btn s" href=href aria-current=(*form == data.form).then_some("true")>{name}</a> }
    });
    let all = data.packing.filter(|_| data.form != DataForm::Raw).map_or(data.bytes, |(_, inside)| inside);
    let size = if data.shown_bytes < all { (w.cut)(data.shown_bytes, all) } else { (w.bytes)(all) };
    let file = routes::znode_data(&page.ensemble, page.path.as_str()).to_string();
    let class = if matches!(data.form, DataForm::Hex | DataForm::Raw) { "code hex" } else { "code" };
    view! {
        <div class="vw">
            <span class="join" role="group" aria-label=w.show_as>{forms.collect_view()}</span>
            <span class="dim end">{data.packing.map(|(packing, _)| format!("{}, ", packing.name()))}{size}" · "<a href=file rel="external" download="">{w.download}</a></span>
        </div>
        // The HTML parser drops a line break that directly follows `<pre>`.
        <div class="data"><pre class=class tabindex="0" role="region" aria-label=w.data><span>{data.text}</span></pre></div>
    }
}
