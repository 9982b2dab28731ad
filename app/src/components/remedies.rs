//! The buttons at the end of a diagnosis. A command unfolds below its button.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    actions::remedy::{Purpose, Remedy},
};
use menagerie_routes as routes;
use menagerie_view::{ensemble::logs::LogQuery, znodes::change::action::ZnodeAction};

use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{CopyButton, Icon, IconName},
};

pub fn remedy_buttons(name: &EnsembleName, remedies: &[Remedy]) -> AnyView {
    let buttons: Vec<AnyView> = remedies.iter().map(|remedy| remedy_button(name, remedy)).collect();
    erased(view! { <div class="remedies">{buttons}</div> })
}

fn remedy_button(name: &EnsembleName, remedy: &Remedy) -> AnyView {
    let label = (messages().finding.remedy)(remedy);
    let href = match remedy {
        Remedy::Action(action) => routes::action(name, *action),
        Remedy::RestartMember(myid) => routes::restart_member(name, *myid),
        Remedy::ReplaceMember(myid) => routes::replace(name, Some(*myid)),
        Remedy::ScaleTo(voters) => routes::scale(name, &voters.to_string()),
        Remedy::UpgradeTo(version) => routes::upgrade(name, version),
        Remedy::IsolateTenants => routes::tenants::isolate(name),
        Remedy::Logs(pod) => {
            routes::logs(name, &LogQuery { pod: pod.clone(), ..LogQuery::default() })
        }
        Remedy::Clients => routes::clients(name),
        Remedy::Znode(path) => routes::znode(name, path.as_str()),
        Remedy::CleanUp(path) => routes::znode_change(name, ZnodeAction::Clear, path.as_str()),
        Remedy::CloseZnodes => routes::tenants::close(name),
        Remedy::Backups => routes::backups(name),
        Remedy::Addresses => routes::addresses(&Default::default()),
        Remedy::Credentials => routes::credentials(&Default::default()),
        Remedy::Command(purpose, line) => return command(label, *purpose, line.clone()),
    };
    erased(view! {
        <a class="btn s" href=href.to_string()>
            {label}
        </a>
    })
}

fn command(label: String, purpose: Purpose, line: String) -> AnyView {
    let copied = line.clone();
    erased(view! {
        <details>
            <summary class="btn s">
                <Icon name=IconName::Right />
                {label}
            </summary>
            <div class="remedy-command">
                <pre class="code">{line}</pre>
                <CopyButton text=copied />
            </div>
            <p class="hint">{(messages().finding.command_note)(purpose)}</p>
        </details>
    })
}
