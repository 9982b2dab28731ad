use super::super::delete::DeleteMessages;

pub const DELETE: DeleteMessages = DeleteMessages {
    data: "The data",
    data_note: "on the members' volumes",
    keep_volumes: "Keep the volumes",
    keep_volumes_hint: "They stay in the namespace. You can reuse or delete them later under Other objects.",
    cannot_keep_hint: "Not possible: the data is deleted with this ensemble. Select this to see why.",
    delete_volumes: "Delete the volumes as well",
    delete_volumes_hint: "All znodes are lost. Only a backup can restore them.",
    name: |name| format!("Type “{name}” to confirm"),
    name_hint: "The name of the ensemble, without its namespace.",
};
