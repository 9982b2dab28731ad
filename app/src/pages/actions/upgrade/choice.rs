//! The choice of version: the available versions, with the current one marked, and what changing to
//! each involves.

use leptos::prelude::*;
use menagerie_model::{
    actions::{
        ActionKind,
        upgrade::{UpgradeChoice, VersionChange},
    },
    plan::GuardOutcome,
};
use menagerie_routes as routes;
use menagerie_view::actions::pages::UpgradePage;

use crate::{
    components::blocked_action,
    i18n::messages,
    server_fns,
    state::use_ensemble_name,
    ui::{Loaded, Note, Panel, Shape},
};

#[component]
pub fn VersionChoice() -> impl IntoView {
    let name = use_ensemble_name();
    let page = server_fns::page_resource(move || name.get(), server_fns::get_upgrade);
    let body = |page: UpgradePage| view! { <Versions page /> };
    view! { <Loaded resource=page now=|page: &UpgradePage| Some(page.now) view=body /> }
}

#[component]
fn Versions(page: UpgradePage) -> impl IntoView {
    let text = &messages().upgrade;
    let plan_text = &messages().plan;
    let UpgradePage { name, version, choices, blocked_by, command, .. } = page;
    if let Some(fact) = blocked_by {
        return blocked_action(&name, ActionKind::Upgrade, &fact, command);
    }
    let is_empty = choices.is_empty();
    let proposed = propose_version(&choices);
    let options = choices
        .into_iter()
        .map(|choice| version_option(choice, proposed.as_deref()))
        .collect_view();
    view! {
        <h2 class="page-title">{(plan_text.action_title)(ActionKind::Upgrade)}</h2>
        {is_empty
            .then(|| view! { <Note shape=Shape::Warn title=text.none detail=text.none_detail /> })}
        <Panel id="versions" title=text.choose note=text.choose_note>
            <form class="body stack" method="get" action=routes::upgrade(&name, "").to_string()>
                <p>{(text.current)(version.as_deref())}</p>
                <fieldset>
                    <legend class="vh">{text.choose}</legend>
                    <div class="pick">{options}</div>
                </fieldset>
                <div class="row">
                    {(!is_empty)
                        .then(|| view! { <button class="btn primary">{plan_text.review}</button> })}
                    <a class="btn plain" data-key="Escape" href=routes::ensemble(&name).to_string()>
                        {plan_text.cancel}
                    </a>
                </div>
            </form>
            <p class="more">
                <a rel="external" href=routes::configured_versions().to_string()>
                    {text.missing_version}
                </a>
            </p>
        </Panel>
    }
    .into_any()
}

/// Returns the newest version that is a plain patch or minor upgrade.
fn propose_version(choices: &[UpgradeChoice]) -> Option<String> {
    let is_plain = |choice: &&UpgradeChoice| {
        matches!(choice.change, VersionChange::Patch | VersionChange::Minor)
    };
    choices.iter().find(is_plain).map(|choice| choice.version.clone())
}

/// Renders a version's radio button. A blocked version can still be selected, because its plan
/// gives the reason. The current version can't.
fn version_option(choice: UpgradeChoice, proposed: Option<&str>) -> impl IntoView + use<> {
    let text = &messages().upgrade;
    let is_current = choice.change == VersionChange::SameImage;
    let checked = proposed == Some(&choice.version);
    let shape = match choice.change.outcome() {
        GuardOutcome::Blocks if !is_current => Some(Shape::Down),
        GuardOutcome::Warns => Some(Shape::Warn),
        _ => None,
    };
    view! {
        <label>
            <b>
                <input
                    type="radio"
                    name="version"
                    value=choice.version.clone()
                    required=""
                    disabled=is_current
                    checked=checked
                />
                {choice.version}
            </b>
            <span class="soft small" data-s=shape.map(<&str>::from)>
                {(text.change)(choice.change)}
            </span>
            <span class="dim small mono">{choice.image}</span>
        </label>
    }
}
