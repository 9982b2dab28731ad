//! The form fields of each kind of change. Hidden fields carry the version and the data that the user started from.

use leptos::{either::EitherOf7, prelude::*};
use menagerie_model::{
    action::create::Field as FormField,
    znode::{
        change::{MOST_BYTES, QuotaLimit, Written, ZnodeDeed, ZnodeForm, ZnodeMode},
        page::ZnodeChangePage,
    },
};

use super::Wrong;
use crate::{
    i18n::words,
    ui::{Choice, Field},
};

#[component]
pub fn Fields(page: ZnodeChangePage, wrong: Wrong) -> impl IntoView {
    let w = &words().znode_change;
    let of = |field: FormField| wrong.as_ref().filter(|(at, _)| *at == field).map(|(at, fault)| (words().problem.fault)(*at, fault));
    let ZnodeChangePage { deed, path, form, below, kept_by, .. } = page;
    let count = below.as_ref().map(|below| below.count.to_string()).unwrap_or_default();
    let unseen = [
        ("path", path.to_string()),
        ("version", form.version.clone()),
        ("was", form.was.clone()),
        ("lines", form.lines.clone()),
        ("count", count),
        ("undoable", if page.no_undo.is_none() { "yes".into() } else { String::new() }),
        ("czxid", form.czxid.clone()),
        ("newest", below.as_ref().and_then(|below| below.newest).map_or_else(|| form.newest.clone(), |newest| newest.to_string())),
    ];
    let unseen = unseen.into_iter().filter(|(_, value)| !value.is_empty());
    let unseen = unseen.map(|(name, value)| view! { <input type="hidden" name=name value=value/> }).collect_view();
    let acl =
        |hint: &str| view! { <Field name="acl" label=w.acl value=form.acl.clone() hint=hint.to_owned() rows=4 fault=of(FormField::Acl)/> };
    let data = || {
        let written = Written::ALL.map(|written| Choice { value: written.key().into(), label: (w.written_as)(written).into() });
        let file = |hint: String| {
            view! {
                <div class="field">
                    <label for="file">{if form.needs_file() { w.data } else { w.file }}</label>
                    <input class="in" type="file" id="file" name="file" required=form.needs_file() aria-describedby="file-note"/>
                    <p class="hint" id="file-note">{hint}</p>
                </div>
            }
        };
        if form.needs_file() {
            let file = file((w.file_only)(page.stat.data_length.unsigned_abs().into()));
            return view! { <input type="hidden" name="written" value=ZnodeForm::FILE_ONLY/>{file} }.into_any();
        }
        let file = file(w.file_hint.into());
        view! {
            <Field name="data" label=w.data value=form.data.clone() hint=(w.most)(MOST_BYTES as u64) rows=16 fault=of(FormField::Data)/>
            <div class="pair">
                <Field name="written" label=w.written value=form.written().key() choices=written.to_vec()/>
                {file}
            </div>
        }
        .into_any()
    };
    let own = match deed {
        ZnodeDeed::Create => {
            let is_open =
                page.locks_out || wrong.as_ref().is_some_and(|(at, _)| matches!(at, FormField::Mode | FormField::Ttl | FormField::Acl));
            let modes = ZnodeMode::ALL.map(|mode| Choice { value: mode.key().into(), label: (w.mode_of)(mode).into() });
            EitherOf7::A(view! {
                <Field name="name" label=w.name value=form.name.clone() hint=(w.name_hint)(path.as_str()) fault=of(FormField::Name)/>
                {data()}
                <details open=is_open>
                    <summary>{w.options}</summary>
                    <div class="stack">
                <Field name="mode" label=w.mode value=form.mode.clone() choices=modes.to_vec() fault=of(FormField::Mode)/>
                <Field name="ttl" label=w.ttl value=form.ttl.clone() hint=w.ttl_hint fault=of(FormField::Ttl)/>
                {acl(&format!("{} {}", w.acl_of_parent, w.acl_hint))}
                    </div>
                </details>
            })
        }
        ZnodeDeed::Write => EitherOf7::B(data()),
        ZnodeDeed::Acl => EitherOf7::C(view! {
            {acl(w.acl_hint)}
            {below.map(|below| view! { <All deed count=below.count checked=form.below == "yes"/> })}
        }),
        ZnodeDeed::Copy | ZnodeDeed::Move => {
            EitherOf7::D(view! { <Field name="to" label=w.to value=form.to.clone() hint=w.to_hint fault=of(FormField::To)/> })
        }
        ZnodeDeed::Quota => {
            let field = |limit: QuotaLimit| {
                let (value, fault) = (form.limit(limit).to_owned(), of(FormField::Quota(limit)));
                view! { <Field name=limit.key() label=(w.limit)(limit) value hint=(w.limit_hint)(limit) fault/> }
            };
            EitherOf7::F(view! {
                <p class="soft">{w.no_limits}</p>
                <div class="pair">{field(QuotaLimit::Znodes)}{field(QuotaLimit::Bytes)}</div>
                <div class="pair">{field(QuotaLimit::HardZnodes)}{field(QuotaLimit::HardBytes)}</div>
            })
        }
        ZnodeDeed::Clear => EitherOf7::G(view! {
            <p role="status">{(w.to_clear)(page.stat.num_children.unsigned_abs().into())}</p>
            <Field name="batch" label=w.batch value=form.batch.clone() hint=w.batch_hint fault=of(FormField::Batch)/>
        }),
        ZnodeDeed::Delete => EitherOf7::E(below.map(|below| view! { <All deed count=below.count checked=form.below == "yes"/> })),
    };
    let typed = (kept_by.is_some() || deed == ZnodeDeed::Clear)
        .then(|| view! { <Field name="typed" label=(w.typed)(path.name()) value=form.typed.clone()/> });
    let lockout = page.locks_out.then(|| {
        view! { <label class="check"><input type="checkbox" name="lockout" value="yes" checked=form.lockout == "yes"/><span>{w.accept_lockout}</span></label> }
    });
    let reason = &words().plan;
    view! {
        {unseen}
        {own}
        {lockout}
        {typed}
        <Field name="reason" label=reason.reason value=form.reason.clone() hint=reason.reason_hint fault=of(FormField::Reason)/>
    }
}

#[component]
fn All(deed: ZnodeDeed, count: u64, checked: bool) -> impl IntoView {
    view! { <label class="check"><input type="checkbox" name="below" value="yes" checked=checked/><span>{(words().znode_change.with_below)(deed, count)}</span></label> }
}
