//! URLs of the actions' plan pages and REST endpoints.

use menagerie_model::{
    EnsembleName, MyId,
    actions::{ActionKind, intent::Intent, restart::RestartBy},
};
use menagerie_view::{
    actions::{
        create::CreateForm,
        expand_volumes::ExpandForm,
        input::{ActionInput, parse_member},
        pod_template::form::PodForm,
        security::form::SecurityForm,
        settings::form::ConfigureForm,
    },
    checkbox,
};

use super::{Href, action_path, query, recover, restore};

/// Links to the plan of an action on an existing ensemble, or to the choice that precedes it.
pub fn action(name: &EnsembleName, action: ActionKind) -> Href {
    Href(action_path(name, action))
}

/// Links to the plan for this input, or to its form with the input filled in.
pub fn plan(name: &EnsembleName, input: &ActionInput) -> Href {
    match input {
        ActionInput::Intent(Intent::Delete { volumes }) => delete(name, *volumes),
        ActionInput::Intent(Intent::Upgrade { version, .. }) => upgrade(name, version),
        ActionInput::Intent(intent) => action(name, intent.action()),
        ActionInput::Configure(form) => configure_with(name, form),
        ActionInput::ExpandVolumes(form) => expand_volumes(name, form),
        ActionInput::PodTemplate(form) => pod_template_with(name, form),
        ActionInput::Recover(form) => recover(name, form),
        ActionInput::Replace(form) => replace(name, parse_member(&form.member).ok()),
        ActionInput::Restart(form) if form.member.is_empty() => restart_by(name, form.method()),
        ActionInput::Restart(form) => Href(format!(
            "{}?{}",
            restart(name).0,
            query::encode_pairs(&[("member", form.member.clone())])
        )),
        ActionInput::Restore(form) => restore(name, form),
        ActionInput::Scale(form) => scale_with_observers(name, &form.to, &form.observers),
        ActionInput::Security(form) => security(name, form),
    }
}

/// Links to the restart plan.
pub fn restart(name: &EnsembleName) -> Href {
    Href(action_path(name, ActionKind::Restart))
}

/// Links to the restart plan for the given method.
pub fn restart_by(name: &EnsembleName, by: RestartBy) -> Href {
    let by =
        if by == RestartBy::Menagerie { String::new() } else { format!("?by={}", by.into_str()) };
    Href(format!("{}{by}", action_path(name, ActionKind::Restart)))
}

/// Links to the plan that restarts one member.
pub fn restart_member(name: &EnsembleName, myid: MyId) -> Href {
    Href(format!("{}?member={myid}", action_path(name, ActionKind::Restart)))
}

/// Links to the scaling plan, or to the choice of size if `to` is empty.
pub fn scale(name: &EnsembleName, to: &str) -> Href {
    let to = if to.is_empty() {
        String::new()
    } else {
        format!("?{}", query::encode_pairs(&[("to", to.to_owned())]))
    };
    Href(format!("{}{to}", action_path(name, ActionKind::Scale)))
}

/// Like [`scale`], with a number of observers unless that is empty.
pub fn scale_with_observers(name: &EnsembleName, to: &str, observers: &str) -> Href {
    if observers.is_empty() {
        return scale(name, to);
    }
    let query = query::encode_pairs(&[("to", to.to_owned()), ("observers", observers.to_owned())]);
    Href(format!("{}?{query}", action_path(name, ActionKind::Scale)))
}

/// The value of the `volumes` parameter that also deletes the volumes.
pub const DELETE_VOLUMES: &str = "delete";

/// Links to the deletion plan, with or without the volumes.
pub fn delete(name: &EnsembleName, volumes: bool) -> Href {
    let suffix = if volumes { format!("?volumes={DELETE_VOLUMES}") } else { String::new() };
    Href(format!("{}{suffix}", action_path(name, ActionKind::Delete)))
}

/// Links to the deletion plan that the user chose. Without a choice, the page follows the
/// ensemble's volume policy.
pub fn delete_choice(name: &EnsembleName, volumes: bool) -> Href {
    Href(format!(
        "{}?volumes={}",
        action_path(name, ActionKind::Delete),
        if volumes { DELETE_VOLUMES } else { "keep" }
    ))
}

/// Links to the form that expands volumes, or to its plan.
pub fn expand_volumes(name: &EnsembleName, form: &ExpandForm) -> Href {
    let pairs = [
        ("volume", form.volume.into_str().to_owned()),
        ("storage", form.storage.clone()),
        ("review", checkbox::value(form.review).to_owned()),
    ];
    Href(format!(
        "{}?{}",
        action_path(name, ActionKind::ExpandVolumes),
        query::encode_pairs(&pairs)
    ))
}

/// Links to the page for TLS and SASL, or to the plan for a change.
pub fn security(name: &EnsembleName, form: &SecurityForm) -> Href {
    Href(format!("{}{}", action_path(name, ActionKind::Security), query::suffix(form)))
}

/// Links to the plan for replacing a lost member, or to the choice of member.
pub fn replace(name: &EnsembleName, member: Option<MyId>) -> Href {
    let member = member.map_or(String::new(), |member| format!("?member={member}"));
    Href(format!("{}{member}", action_path(name, ActionKind::Replace)))
}

/// Links to the stop plan.
pub fn stop(name: &EnsembleName) -> Href {
    Href(action_path(name, ActionKind::Stop))
}

/// Links to the upgrade plan, or to the choice of version if `version` is empty.
pub fn upgrade(name: &EnsembleName, version: &str) -> Href {
    let version = if version.is_empty() {
        String::new()
    } else {
        format!("?{}", query::encode_pairs(&[("version", version.to_owned())]))
    };
    Href(format!("{}{version}", action_path(name, ActionKind::Upgrade)))
}

/// Links to the settings form.
pub fn configure(name: &EnsembleName) -> Href {
    Href(action_path(name, ActionKind::Configure))
}

/// Links to the prefilled settings form. Empty fields are included, because they reset a setting to
/// its default.
pub fn configure_with(name: &EnsembleName, form: &ConfigureForm) -> Href {
    Href(format!(
        "{}{}",
        action_path(name, ActionKind::Configure),
        query::suffix_with_empty(&form.pairs())
    ))
}

/// Links to the pod template form.
pub fn pod_template(name: &EnsembleName) -> Href {
    Href(action_path(name, ActionKind::PodTemplate))
}

/// Links to the prefilled pod template form. Empty fields are included, because they remove the
/// value.
pub fn pod_template_with(name: &EnsembleName, form: &PodForm) -> Href {
    Href(format!(
        "{}{}",
        action_path(name, ActionKind::PodTemplate),
        query::suffix_with_empty(&form.pairs())
    ))
}

/// Links to the form for a new ensemble, or to its review.
pub fn create(form: &CreateForm) -> Href {
    // Include empty fields, because omitted ones would get their defaults.
    let params =
        if *form == CreateForm::default() { String::new() } else { query::suffix_with_empty(form) };
    Href(format!("/create{params}"))
}

/// Returns the REST endpoint for an action on an ensemble.
pub fn api_action(name: &EnsembleName, action: ActionKind) -> Href {
    Href(format!("/api/v1{}", action_path(name, action)))
}
