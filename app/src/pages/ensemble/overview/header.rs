//! The frame's header: the ensemble's name, health, tags and actions.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleKind, EnsembleName, actions::ActionKind, ensemble::driver::DriverKind,
};
use menagerie_routes as routes;
use menagerie_view::backups::restore::RestoreChoice;
use menagerie_view::ensemble::{
    connect::ConnectQuery, page::ActionButton, settings::SETTINGS_ACTIONS,
};

use super::PageState;
use crate::{
    adaptations::reactive,
    components::{EnsembleTitle, OperationChip, QuorumBarView},
    i18n::{language, messages},
    state::use_path,
    ui::{Badge, Icon, IconName, Shape},
};

#[component]
pub fn Header(state: PageState, is_gone: RwSignal<bool>) -> impl IntoView {
    let path = use_path();
    reactive(move || {
        // Elsewhere a stray key would leave a form, or clash with the keys of the page.
        let has_shortcuts = path.with(|path| routes::page_kind(path) == routes::PageKind::Ensemble);
        let class = if is_gone.get() { "ehead over" } else { "ehead" };
        state.with(|page| {
            let status = &page.status;
            let name = status.name.clone();
            let driver = match status.chain.first() {
                Some(owner) if status.driver == DriverKind::Foreign => {
                    format!("{} {}", owner.kind, owner.name)
                }
                _ => (messages().health.driver)(status.driver).into(),
            };
            let running =
                page.operations.iter().find(|operation| operation.state.is_open()).cloned();
            let (frequent, others): (Vec<_>, Vec<_>) = page
                .buttons
                .iter()
                .filter(|button| !SETTINGS_ACTIONS.contains(&button.action))
                .partition(|button| button.action.descriptor().has_button);
            let links = |buttons: Vec<&ActionButton>, class| {
                buttons
                    .into_iter()
                    .map(|button| action_link(&status.name, button, class, has_shortcuts))
                    .collect_view()
            };
            let menu = (!others.is_empty()).then(|| {
                view! {
                    <details class="facet">
                        <summary class="btn">
                            {messages().shell.more}<Icon name=IconName::Down />
                        </summary>
                        <div class="float menu">{links(others, "")}</div>
                    </details>
                }
            });
            view! {
                <header class=class>
                    <div class="row">
                        <h1>
                            <EnsembleTitle name=name.clone() />
                        </h1>
                        <span class="row pulse">
                            <Badge
                                shape=Shape::for_health(status.health, status.maintenance)
                                label=messages()
                                    .health
                                    .status_label(status.health, status.maintenance)
                            />
                            {status
                                .tenant
                                .is_none()
                                .then(|| view! { <QuorumBarView bar=status.quorum_bar.clone() /> })}
                        </span>
                        {has_cluster(name.kind())
                            .then(|| view! { <span class="tag">{name.cluster.clone()}</span> })}
                        <span class="tag">{driver}</span>
                        {status
                            .version
                            .clone()
                            .map(|version| view! { <span class="tag mono">{version}</span> })}
                        {running.map(|operation| view! { <OperationChip operation /> })}
                        <span class="row end">
                            <a
                                class="btn"
                                href=routes::connect(&name, &ConnectQuery::default()).to_string()
                            >
                                {messages().connect.title}
                            </a>
                            {links(frequent, "btn")}
                            {menu}
                        </span>
                    </div>
                </header>
            }
        })
    })
}

/// Renders an action's link. A blocked action still links to its plan, which gives the reason and
/// how to unblock it.
fn action_link(
    name: &EnsembleName,
    button: &ActionButton,
    class: &'static str,
    has_shortcut: bool,
) -> impl IntoView + use<> {
    let (icon, key) = match button.action {
        ActionKind::Restart => (IconName::Restart, Some("r")),
        ActionKind::Upgrade => (IconName::Up, Some("u")),
        ActionKind::Delete => (IconName::Cross, None),
        ActionKind::Stop => (IconName::Stop, None),
        ActionKind::Repair => (IconName::Check, None),
        ActionKind::Replace | ActionKind::Restore | ActionKind::Recover => {
            (IconName::Restart, None)
        }
        ActionKind::Scale => (IconName::Scale, Some("s")),
        _ => (IconName::Right, None),
    };
    let href = match button.action {
        ActionKind::Restore => routes::choose_restore(name, &RestoreChoice::latest()),
        action => routes::action(name, action),
    };
    let blocked = button.blocker.is_some();
    let reason = button.blocker.as_ref().map(|blocker| language().select(&blocker.reasons).clone());
    let key = if has_shortcut { key } else { None };
    // The lock replaces the icon, so that no button moves when a guard starts to block.
    let icon = if blocked { IconName::Lock } else { icon };
    view! {
        <a class=class class:blocked=blocked data-key=key href=href.to_string() title=reason>
            <Icon name=icon />
            {(messages().excerpts.action_title)(button.action)}
        </a>
    }
}

const fn has_cluster(kind: EnsembleKind) -> bool {
    match kind {
        EnsembleKind::Kubernetes | EnsembleKind::Tenant => true,
        EnsembleKind::ByAddress => false,
    }
}
