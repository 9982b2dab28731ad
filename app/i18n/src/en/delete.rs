use super::super::delete::Delete;

pub const DELETE: Delete = Delete {
    data: "The data",
    data_note: "on the members' volumes",
    keep: "Keep the volumes",
    keep_so: "They stay in the namespace. You can reuse or delete them later under Other objects.",
    too: "Delete the volumes as well",
    too_so: "All znodes are lost. Only a backup can restore them.",
    name: |name| format!("Type “{name}” to confirm"),
    name_hint: "The name of the ensemble, without its namespace.",
};
