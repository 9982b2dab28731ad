//! The buttons at the end of a diagnosis. A command or a form unfolds below its button.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    actions::remedy::{Purpose, Remedy},
    ensemble::data_loss,
};
use menagerie_routes as routes;
use menagerie_view::{
    backups::restore::RestoreChoice, ensemble::logs::LogQuery, znodes::change::action::ZnodeAction,
};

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
        Remedy::Restore { at, path } => {
            let choice = RestoreChoice {
                one_path: path.is_some(),
                path: path.as_ref().map(ToString::to_string).unwrap_or_default(),
                ..RestoreChoice::at(*at)
            };
            routes::choose_restore(name, &choice)
        }
        Remedy::AcceptLoss => return acceptance(label, name),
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

fn acceptance(label: String, name: &EnsembleName) -> AnyView {
    let text = &messages().finding;
    erased(view! {
        <details>
            <summary class="btn s">
                <Icon name=IconName::Right />
                {label}
            </summary>
            <form method="post" action=routes::accept_findings().to_string() class="stack tight">
                <p class="hint">{text.accept_loss_detail}</p>
                <input type="hidden" name="kind" value=data_loss::KIND />
                <input type="hidden" name="on" value=name.to_string() />
                <label class="stack tight">
                    {text.fleet.reason}
                    <input class="in" name="reason" required="" maxlength="500" />
                </label>
                <div class="row">
                    <button class="btn primary">{text.fleet.accept}</button>
                </div>
            </form>
        </details>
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
