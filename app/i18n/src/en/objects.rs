use menagerie_view::fleet::object_action::ObjectAction;

use super::{super::objects::ObjectMessages, count};

pub const OBJECTS: ObjectMessages = ObjectMessages {
    title: "Other objects",
    note: "what belongs to no ensemble in the list",
    open: "Ensemble missing?",
    retained: "Kept volumes",
    retained_note: "left by deleted ensembles",
    no_retained: "No volumes of deleted ensembles.",
    volume_summary: |retained| {
        let size =
            retained.volumes.first().and_then(|volume| volume.size.as_deref()).map_or(String::new(), |size| format!(", {size} each"));
        format!("{}{size}.", count(retained.volumes.len() as u64, "volume", "volumes"))
    },
    created: "Created",
    reuse: "Create ensemble with this data",
    hidden: "Hidden StatefulSets",
    hidden_note: "may run ZooKeeper",
    no_hidden: "None.",
    hidden_reason: |is_labelled| if is_labelled { "Hidden by its label." } else { "Did not answer like a ZooKeeper server." },
    action_label: |action| match action {
        ObjectAction::Remove => "Delete volumes",
        ObjectAction::Show => "Show as ensemble",
        ObjectAction::Hide => "Hide",
    },
    action_title: |action, name| match action {
        ObjectAction::Remove => format!("Delete the volumes of {name}"),
        ObjectAction::Show => format!("Show {name} as an ensemble"),
        ObjectAction::Hide => format!("Hide {name}"),
    },
    changes: "Changes",
    action_detail: |action| match action {
        ObjectAction::Remove => "Deletes these volumes and all data on them. This cannot be undone.",
        ObjectAction::Show => "Sets the label menagerie.dev/zookeeper=true on this StatefulSet. Its pods are not restarted.",
        ObjectAction::Hide => {
            "Sets the label menagerie.dev/zookeeper=false. Its pods are not restarted. You can show it again under Other objects."
        }
    },
    confirm_name: |name| format!("Type {name} to confirm"),
    hide_link: "Not ZooKeeper? Hide it",
};
