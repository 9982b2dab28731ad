//! The hidden copy of the form on the review page.

use menagerie_model::action::create::CreateForm;

/// Returns all entered values, for the confirmation form to submit.
pub fn hidden_fields(form: &CreateForm) -> Vec<(&'static str, String)> {
    let form = form.clone();
    vec![
        ("driver", form.driver),
        ("cluster", form.cluster),
        ("namespace", form.namespace),
        ("name", form.name),
        ("members", form.members),
        ("version", form.version),
        ("cpu", form.cpu),
        ("memory", form.memory),
        ("heap_mb", form.heap_mb),
        ("storage", form.storage),
        ("storage_class", form.storage_class),
        ("volumes", form.volumes),
        ("networkPolicy", form.network_policy),
        ("nodeSelector", form.node_selector),
        ("tolerations", form.tolerations),
        ("antiAffinity", form.anti_affinity),
        ("labels", form.labels),
        ("annotations", form.annotations),
        ("kept", form.reuse_volumes),
        ("review", form.review),
    ]
}
