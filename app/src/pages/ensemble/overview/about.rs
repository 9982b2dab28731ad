//! Details that rarely change: the ensemble's owner, its last backup, and why it was recognised as
//! ZooKeeper.

use leptos::prelude::*;
use menagerie_model::{EnsembleName, Timestamp, backups::BackupState};
use menagerie_routes as routes;
use menagerie_view::{
    backups::page::BackupSummary, ensemble::status_link::StatusLinkForm,
    fleet::object_action::ObjectAction,
};

use super::PageState;
use crate::{
    adaptations::reactive,
    i18n::{messages, punctuation},
    ui::{Ago, Mark, Panel, Shape, TimeOfDay},
};

#[component]
pub fn About(state: PageState) -> impl IntoView {
    let text = &messages().ensemble;
    let facts = reactive(move || {
        state.with(|page| {
            let status = &page.status;
            let has_objects = status.name.kind().has_pods();
            let hide = routes::object(&status.name, ObjectAction::Hide).to_string();
            let hide = page.can_hide.then(|| {
                view! {
                    <br />
                    <a href=hide>{messages().objects.hide_link}</a>
                }
            });
            let replaced =
                status.members.iter().filter_map(|member| member.facts.as_ref()?.replaced_at).min();
            let replaced = replaced.map(|at| {
                view! {
                    <dt>{text.next_restart}</dt>
                    <dd>
                        <TimeOfDay at now=page.now />
                        {punctuation().comma}
                        {text.next_restart_note}
                    </dd>
                }
            });
            let backups = page.backups.clone().map(|backups| {
                view! {
                    <dt>{text.backup}</dt>
                    <dd>
                        <LastBackup name=status.name.clone() backups now=page.now />
                    </dd>
                }
            });
            let polling = page.polling.map(|polling| {
                view! {
                    <dt>{text.polling}</dt>
                    <dd>{(text.polling_text)(polling)}</dd>
                }
            });
            let links = routes::status_links(&status.name, &StatusLinkForm::default()).to_string();
            let links = page.can_share.then(|| {
                view! {
                    <dt>{messages().status.title}</dt>
                    <dd>
                        <a href=links>{messages().status.links}</a>
                    </dd>
                }
            });
            let image = status.image.clone().map(|image| {
                view! {
                    <dt>{text.image}</dt>
                    <dd class="mono">{image}</dd>
                }
            });
            view! {
                <dl class="kv">
                    {has_objects
                        .then(|| {
                            view! {
                                <dt>{text.managed_by}</dt>
                                <dd>{(text.managed_by_text)(status)}</dd>
                            }
                        })} <dt>{text.data}</dt>
                    <dd>{(text.data_text)(status.znodes, status.data_size)}</dd> {backups} {image}
                    {replaced}
                    {has_objects
                        .then(|| {
                            view! {
                                <dt>{text.configuration}</dt>
                                <dd>{(text.configuration_text)(status)}</dd>
                                <dt>{text.scaling}</dt>
                                <dd>{(text.scaling_text)(status.scaling)}</dd>
                                <dt>{text.recognised_by}</dt>
                                <dd>{(text.recognised_by_text)(&status.evidence)}{hide}</dd>
                            }
                        })} {links} {polling}
                    {has_objects
                        .then(|| {
                            view! {
                                <dt>{text.observed_at}</dt>
                                <dd>
                                    <Ago at=status.seen_at now=page.now />
                                </dd>
                            }
                        })}
                </dl>
            }
        })
    });
    view! {
        <Panel id="about" title=text.about>
            <div class="body">{facts}</div>
        </Panel>
    }
}

#[component]
fn LastBackup(name: EnsembleName, backups: BackupSummary, now: Timestamp) -> impl IntoView {
    let text = &messages().ensemble;
    let last = backups.last.map(|last| {
        let file = routes::backup(&name, last.at).to_string();
        let file = backups.can_download.then(|| {
            view! {
                " "
                <a rel="external" download="" href=file>
                    {text.download}
                </a>
            }
        });
        let mark = (!last.is_complete()).then(|| {
            view! {
                <Mark shape=Shape::Warn />
                " "
            }
        });
        view! {
            {mark}
            <Ago at=last.at now />
            {punctuation().comma}
            {(text.backup_text)(&last)}
            {file}
        }
    });
    let failed = backups.failed.and_then(|failed| {
        if let BackupState::Failed { reason } = failed.state { Some(reason) } else { None }
    });
    let failed = failed.map(|reason| {
        view! {
            <br />
            <Mark shape=Shape::Warn />
            " "
            {(text.backup_failed)(&reason)}
        }
    });
    let schedule = backups.needs_schedule.then(|| {
        let href = routes::backups(&name).to_string();
        view! {
            <br />
            <Mark shape=Shape::Warn />
            " "
            <a href=href>{messages().excerpts.choose_schedule}</a>
        }
    });
    view! {
        {last.is_none().then_some(text.no_backup)}
        {last}
        {failed}
        {schedule}
    }
}
