//! Details that rarely change: the ensemble's owner, its client endpoint, and why it was recognised as ZooKeeper.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, Timestamp,
    backup::{BackupState, Backups},
    ensemble::status_link::StatusLinkForm,
    fleet::object_deed::ObjectDeed,
};
use menagerie_routes as routes;

use super::Shown;
use crate::{
    i18n::words,
    ui::{Ago, Mark, Moment, Panel, Shape, drawn},
};

#[component]
pub fn About(shown: Shown) -> impl IntoView {
    let w = &words().ensemble;
    let facts = drawn(move || {
        shown.with(|page| {
            let status = &page.status;
            let endpoint = status.client_endpoint.clone().map(|endpoint| view! { <dt>{w.endpoint}</dt><dd class="mono">{endpoint}</dd> });
            let hide = routes::object(&status.name, ObjectDeed::Hide).to_string();
            let hide = page.can_hide.then(|| view! { <br/> <a href=hide>{words().objects.not_one}</a> });
            let replaced = status.members.iter().filter_map(|member| member.facts.as_ref()?.replaced_at).min();
            let replaced = replaced.map(|at| view! { <dt>{w.replaced}</dt><dd><Moment at now=page.now/> ", " {w.replaced_for}</dd> });
            let backups = page
                .backups
                .clone()
                .map(|backups| view! { <dt>{w.backup}</dt><dd><LastBackup name=status.name.clone() backups now=page.now/></dd> });
            let polling = page.polling.map(|polling| view! { <dt>{w.polling}</dt><dd>{(w.polling_is)(polling)}</dd> });
            let links = routes::status_links(&status.name, &StatusLinkForm::default()).to_string();
            let links = page.can_share.then(|| view! { <dt>{words().status.title}</dt><dd><a href=links>{words().status.links}</a></dd> });
            let image = status.image.clone().map(|image| view! { <dt>{w.image}</dt><dd class="mono">{image}</dd> });
            view! {
                <dl class="kv">
                    <dt>{w.managed}</dt>
                    <dd>{(w.managed_by)(status)}</dd>
                    {endpoint}
                    <dt>{w.data}</dt>
                    <dd>{(w.data_is)(status.znodes, status.data_size)}</dd>
                    {backups}
                    {image}
                    {replaced}
                    <dt>{w.configuration}</dt>
                    <dd>{(w.configuration_is)(status)}</dd>
                    <dt>{w.layout}</dt>
                    <dd>{(w.layout_is)(status.layout)}</dd>
                    <dt>{w.recognised}</dt>
                    <dd>{(w.recognised_by)(&status.evidence)}{hide}</dd>
                    {links}
                    {polling}
                    <dt>{w.seen}</dt>
                    <dd><Ago at=status.seen_at now=page.now/></dd>
                </dl>
            }
        })
    });
    view! {
        <Panel id="about" title=w.about>
            <div class="body">{facts}</div>
        </Panel>
    }
}

#[component]
fn LastBackup(name: EnsembleName, backups: Backups, now: Timestamp) -> impl IntoView {
    let w = &words().ensemble;
    let last = backups.last.map(|last| {
        let file = routes::backup(&name, last.at).to_string();
        let file = backups.can_download.then(|| view! { " " <a rel="external" download="" href=file>{w.download}</a> });
        let mark = (!last.is_complete()).then(|| view! { <Mark shape=Shape::Warn/> " " });
        view! { {mark} <Ago at=last.at now/> ", " {(w.backup_is)(&last)} {file} }
    });
    let failed = backups.failed.and_then(|failed| if let BackupState::Failed { why } = failed.state { Some(why) } else { None });
    let failed = failed.map(|why| view! { <br/> <Mark shape=Shape::Warn/> " " {(w.backup_failed)(&why)} });
    view! { {last.is_none().then_some(w.no_backup)} {last} {failed} }
}
