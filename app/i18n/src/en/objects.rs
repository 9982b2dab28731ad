use menagerie_model::fleet::object_deed::ObjectDeed;

use super::{super::objects::ObjectsWords, count};

pub const OBJECTS: ObjectsWords = ObjectsWords {
    title: "Other objects",
    note: "what belongs to no ensemble in the list",
    open: "Ensemble missing?",
    kept: "Kept volumes",
    kept_note: "left by deleted ensembles",
    no_kept: "No volumes of deleted ensembles.",
    volumes_are: |kept| {
        let size = kept.volumes.first().and_then(|volume| volume.size.as_deref()).map_or(String::new(), |size| format!(", {size} each"));
        format!("{}{size}.", count(kept.volumes.len() as u64, "volume", "volumes"))
    },
    made: "Created",
    reuse: "Create ensemble with this data",
    hidden: "Hidden StatefulSets",
    hidden_note: "may run ZooKeeper",
    no_hidden: "None.",
    because: |is_labelled| if is_labelled { "Hidden by its label." } else { "Did not answer like a ZooKeeper server." },
    word: |deed| match deed {
        ObjectDeed::Remove => "Delete volumes",
        ObjectDeed::Show => "Show as ensemble",
        ObjectDeed::Hide => "Hide",
    },
    title_of: |deed, name| match deed {
        ObjectDeed::Remove => format!("Delete the volumes of {name}"),
        ObjectDeed::Show => format!("Show {name} as an ensemble"),
        ObjectDeed::Hide => format!("Hide {name}"),
    },
    changes: "Changes",
    means: |deed| match deed {
        ObjectDeed::Remove => "Deletes these volumes and all data on them. This cannot be undone.",
        ObjectDeed::Show => "Sets the label menagerie.dev/zookeeper=true on this StatefulSet. Its pods are not restarted.",
        ObjectDeed::Hide => {
            "Sets the label menagerie.dev/zookeeper=false. Its pods are not restarted. You can show it again under Other objects."
        }
    },
    typed: |name| format!("Type {name} to confirm"),
    not_one: "Not ZooKeeper? Hide it",
};
