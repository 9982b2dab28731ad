//! The page header: the ensemble's name, tags and actions.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    action::ActionKind,
    ensemble::{driver::DriverKind, page::ActionAvailability},
};
use menagerie_routes as routes;

use super::PageState;
use crate::{
    components::{EnsembleTitle, OperationChip},
    i18n::messages,
    ui::{Icon, IconName, reactive},
};

#[component]
pub fn Header(state: PageState) -> impl IntoView {
    reactive(move || {
        state.with(|page| {
            let status = &page.status;
            let name = status.name.clone();
            let driver = match status.chain.first() {
                Some(owner) if status.driver == DriverKind::Foreign => format!("{} {}", owner.kind, owner.name),
                _ => (messages().health.driver)(status.driver).into(),
            };
            let running = page.operations.iter().find(|operation| operation.state.is_open()).cloned();
            let (frequent, others): (Vec<_>, Vec<_>) =
                page.abilities.iter().filter(|ability| ability.is_offered()).partition(|ability| ability.action.descriptor().has_button);
            let links = |abilities: Vec<&ActionAvailability>, class| {
                abilities.into_iter().map(|ability| action_link(&status.name, ability, class)).collect_view()
            };
            let menu = (!others.is_empty()).then(|| {
                view! {
                    <details class="facet">
                        <summary class="btn">{messages().shell.more}<Icon name=IconName::Down/></summary>
                        <div class="float menu">{links(others, "")}</div>
                    </details>
                }
            });
            view! {
                <header class="ehead">
                    <div class="row">
                        <h1><EnsembleTitle name=name.clone()/></h1>
                        <span class="tag">{name.cluster.clone()}</span>
                        <span class="tag">{driver}</span>
                        {status.version.clone().map(|version| view! { <span class="tag mono">{version}</span> })}
                        {running.map(|operation| view! { <OperationChip operation/> })}
                        <span class="row end">
                            {page.can_read_znodes.then(|| znodes_link(&name))}
                            {links(frequent, "btn")}
                            {menu}
                        </span>
                    </div>
                </header>
            }
        })
    })
}

fn znodes_link(name: &EnsembleName) -> impl IntoView + use<> {
    view! {
        <a class="btn" data-key="b" href=routes::znodes(name, &Default::default()).to_string()>
            <Icon name=IconName::Tree/>
            {messages().shell.znodes}
        </a>
    }
}

/// Renders an action's link. A blocked action still links to its plan, which gives the reason and how to unblock it.
fn action_link(name: &EnsembleName, ability: &ActionAvailability, class: &'static str) -> impl IntoView + use<> {
    let (icon, key) = match ability.action {
        ActionKind::Restart => (IconName::Restart, Some("r")),
        ActionKind::Upgrade => (IconName::Up, Some("u")),
        ActionKind::Delete => (IconName::Cross, None),
        ActionKind::Stop => (IconName::Stop, None),
        ActionKind::Repair => (IconName::Check, None),
        ActionKind::Replace => (IconName::Restart, None),
        ActionKind::Configure | ActionKind::PodTemplate => (IconName::File, None),
        ActionKind::Scale => (IconName::Scale, Some("s")),
        _ => (IconName::Right, None),
    };
    let href = routes::action(name, ability.action);
    let blocked = ability.blocked_by.is_some();
    // The lock replaces the icon, so that no button moves when a guard starts to block.
    let icon = if blocked { IconName::Lock } else { icon };
    view! {
        <a class=class class:blocked=blocked data-key=key href=href.to_string() aria-describedby=blocked.then_some("blocked")>
            <Icon name=icon/>
            {(messages().plan.action_title)(ability.action)}
        </a>
    }
}
