//! A member's menu. It is a popover, so the table doesn't clip it, and it opens and closes without
//! scripts.

use leptos::prelude::*;
use menagerie_model::{EnsembleName, Member, MyId, actions::ActionKind};
use menagerie_routes as routes;
use menagerie_routes::Href;
use menagerie_view::ensemble::{logs::LogQuery, page::EnsemblePage};

use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Icon, IconName},
};

/// The content of a member's menu. Rendering it again resets its attributes, which closes it, so do
/// that only when this changes.
#[derive(Clone, PartialEq, Eq)]
pub struct MemberMenu {
    pub myid: MyId,
    name: EnsembleName,
    pod: String,
    can_restart: bool,
    can_replace: bool,
    can_read_logs: bool,
}

impl MemberMenu {
    pub fn new(page: &EnsemblePage, member: &Member) -> Self {
        let is_granted =
            |action: ActionKind| page.missing_verbs().all(|verb| verb != action.descriptor().verb);
        Self {
            myid: member.myid,
            name: page.status.name.clone(),
            pod: member.pod.clone(),
            can_restart: is_granted(ActionKind::Restart),
            can_replace: is_granted(ActionKind::Replace),
            can_read_logs: page.can_read_logs,
        }
    }
}

/// Renders the button and its menu. As in the header, a locked item still links to its page, which
/// gives the reason.
pub fn member_menu(menu: &MemberMenu) -> AnyView {
    let text = &messages().member_menu;
    let name = &menu.name;
    let logs = routes::logs(name, &LogQuery { pod: menu.pod.clone(), ..LogQuery::default() });
    let items = vec![
        item(
            IconName::Restart,
            text.restart,
            &routes::restart_member(name, menu.myid),
            menu.can_restart,
        ),
        item(
            IconName::Bolt,
            text.replace,
            &routes::replace(name, Some(menu.myid)),
            menu.can_replace,
        ),
        item(IconName::File, text.logs, &logs, menu.can_read_logs),
    ];
    let id = format!("menu-{}", menu.pod);
    let target = id.clone();
    let label = (text.open)(menu.myid);
    let title = (messages().timeline.member)(menu.myid);
    erased(view! {
        <button type="button" class="btn plain icon s" popovertarget=target aria-label=label>
            <Icon name=IconName::Down />
        </button>
        <div class="float menu" popover="auto" id=id>
            <p class="dim small">{title}</p>
            {items}
        </div>
    })
}

fn item(icon: IconName, label: &'static str, href: &Href, is_granted: bool) -> AnyView {
    let icon = if is_granted { icon } else { IconName::Lock };
    let title = (!is_granted).then_some(messages().member_menu.not_granted);
    erased(view! {
        <a href=href.to_string() title=title>
            <Icon name=icon />
            {label}
        </a>
    })
}
