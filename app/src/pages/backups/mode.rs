//! The form that turns an ensemble's backups and shipped logs on or off.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, IntoEnumIterator,
    access::Scope,
    backups::mode::{BackupMode, Coverage},
};
use menagerie_routes as routes;
use menagerie_view::original::Original;

use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Panel, original_field},
};

pub fn render_mode_form(name: &EnsembleName, coverage: &Coverage) -> AnyView {
    let text = &messages().protection;
    let choice = |mode: Option<BackupMode>| {
        let key = mode.map_or(BackupMode::INHERITED, <&str>::from);
        let is_chosen = mode == coverage.own;
        view! {
            <label class="check">
                <input type="radio" name="mode" value=key checked=is_chosen />
                <span>
                    {mode.map_or(text.inherited, text.mode)}
                    <span class="hint">{(text.mode_hint)(mode)}</span>
                </span>
            </label>
        }
    };
    // Logs can't be shipped from outside Kubernetes.
    let is_offered = |mode: &Option<BackupMode>| {
        !coverage.lacks_pods || *mode != Some(BackupMode::Continuous) || *mode == coverage.own
    };
    let choices = [None]
        .into_iter()
        .chain(BackupMode::iter().map(Some))
        .filter(is_offered)
        .map(choice)
        .collect_view();
    let original =
        Original::new([("mode", coverage.own.map_or(BackupMode::INHERITED, <&str>::from))]);
    let action = routes::backup_mode(name).to_string();
    let policy =
        routes::policy(&Scope::Namespace(name.cluster.clone(), name.namespace.clone())).to_string();
    erased(view! {
        <Panel id="mode" title=text.mode_title>
            <form class="body stack tight" method="post" action=action>
                {original_field(&original)}
                <div class="stack tight" role="radiogroup" aria-labelledby="mode">
                    {choices}
                </div>
                <div class="row">
                    <button class="btn">{text.save_mode}</button>
                    <a href=policy>{text.by_policy}</a>
                </div>
            </form>
        </Panel>
    })
}
