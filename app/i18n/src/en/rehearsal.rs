use menagerie_model::rehearsal::RehearsalStage;

use super::count;
use crate::rehearsal::RehearsalMessages;

pub const REHEARSAL: RehearsalMessages = RehearsalMessages {
    title: "Rehearsals",
    hint: "A restore into a temporary ensemble, which is then removed",
    none_yet: "No restore has been proven yet.",
    last_proven: "Last proven restore",
    proven: "Proven",
    proof: |point, duration| format!("The data of {} was restored in {duration}, and equal to the backup.", point.format_utc()),
    stage: |stage| match stage {
        RehearsalStage::Create => Some("Creating the temporary ensemble."),
        RehearsalStage::Restore => Some("Restoring into the temporary ensemble."),
        RehearsalStage::Remove => Some("Removing the temporary ensemble."),
        RehearsalStage::Ended => None,
    },
    failed: "The restore wasn't proven.",
    details: "Details",
    leftovers: |name| format!("A copy of the data may remain in {name} or its volume. Delete both."),
    form_title: "Rehearse a restore",
    schedule: |schedule| {
        let interval = if schedule.every_days == 1 { "day".into() } else { count(schedule.every_days, "day", "days") };
        format!("Every {interval}, with the permissions of {}. The next is due at {}.", schedule.set_by, schedule.due_at.format_utc())
    },
    no_schedule: "Not scheduled.",
    interval_hint: "1 to 365. Leave it empty for no schedule.",
    namespace_hint: "For the temporary ensemble. Its administrators and operators can read the copy.",
    save: "Save rehearsal schedule",
    start: "Rehearse now",
};
