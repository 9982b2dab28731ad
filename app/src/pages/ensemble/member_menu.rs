//! A member's menu. It is a popover, so the table doesn't clip it, and it opens and closes without scripts.

use leptos::prelude::*;
use menagerie_model::{EnsemblePage, Member, action::ActionKind, ensemble::log_page::LogQuery, plan::GuardFact};
use menagerie_routes as routes;
use menagerie_routes::Href;

use crate::{
    i18n::messages,
    ui::{Icon, IconName, erased},
};

/// Renders the button and its menu. As in the header, a locked item still links to its page, which gives the reason.
pub fn member_menu(page: &EnsemblePage, member: &Member) -> AnyView {
    let text = &messages().member_menu;
    let name = &page.status.name;
    let is_granted = |action: ActionKind| {
        let denial = Some(GuardFact::NotGranted { verb: action.descriptor().verb });
        page.abilities.iter().all(|ability| ability.blocked_by != denial)
    };
    let logs = routes::logs(name, &LogQuery { pod: member.pod.clone(), ..LogQuery::default() });
    let items = vec![
        item(IconName::Restart, text.restart, &routes::restart_member(name, member.myid), is_granted(ActionKind::Restart)),
        item(IconName::Bolt, text.replace, &routes::replace(name, Some(member.myid)), is_granted(ActionKind::Replace)),
        item(IconName::File, text.logs, &logs, page.can_read_logs),
    ];
    let id = format!("menu-{}", member.pod);
    let target = id.clone();
    let label = (text.open)(member.myid);
    let title = (messages().timeline.member)(member.myid);
    erased(view! {
        <button type="button" class="btn plain icon s" popovertarget=target aria-label=label><Icon name=IconName::Down/></button>
        <div class="float menu" popover="auto" id=id><p class="dim small">{title}</p>{items}</div>
    })
}

fn item(icon: IconName, label: &'static str, href: &Href, is_granted: bool) -> AnyView {
    let icon = if is_granted { icon } else { IconName::Lock };
    let title = (!is_granted).then_some(messages().member_menu.not_granted);
    erased(view! { <a href=href.to_string() title=title><Icon name=icon/>{label}</a> })
}
