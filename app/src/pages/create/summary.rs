//! A summary of the submitted form: the failures that the ensemble would tolerate, and the resources that it would use.

use leptos::prelude::*;
use menagerie_model::{
    action::{create::CreateForm, size::SizeError},
    ensemble::driver::DriverKind,
};

use super::sizes::healthy_bar;
use crate::{components::LargeQuorumBar, i18n::messages, ui::Panel};

#[component]
pub fn CreateSummary(form: CreateForm) -> impl IntoView {
    let text = &messages().create;
    let size = SizeError::check(&form.members).ok();
    let totals = size.map(|n| {
        view! {
            <figure class="tl"><LargeQuorumBar bar=healthy_bar(n)/></figure>
            <p><strong>{(text.fault_tolerance)(n)}</strong> " " <span class="soft">{(text.write_cost)(n)}</span></p>
            <dl class="kv num">
                <dt>{text.cpu}</dt>
                <dd>{(text.times)(n, &form.cpu)}</dd>
                <dt>{text.memory}</dt>
                <dd>{(text.times)(n, &form.memory)}</dd>
                <dt>{text.volumes}</dt>
                <dd>{(text.times)(n, &form.storage)}</dd>
            </dl>
        }
    });
    let driver = DriverKind::from_key(form.driver.trim()).unwrap_or_default();
    let objects = (text.object_list)(driver).iter().map(|object| view! { <li>{*object}</li> }).collect_view();
    view! {
        <Panel id="facts" title=text.requirements note=text.requirements_note>
            <div class="body stack">
                {totals}
                <div><strong>{text.objects}</strong><ul class="made soft small">{objects}</ul></div>
            </div>
        </Panel>
    }
}
