//! English messages about changes while no member serves.

use menagerie_model::actions::outage::OutageFact;

pub const fn guard(fact: OutageFact) -> &'static str {
    match fact {
        OutageFact::NoQuorum => "No member serves. One tries the change first.",
        OutageFact::Stopped => "The ensemble is stopped. One member starts to try the change.",
        OutageFact::Ended => "Members serve again.",
        OutageFact::SettingsRolledBack => "No member has loaded its data with the newest settings.",
    }
}

pub const fn guard_note(fact: OutageFact) -> &'static str {
    match fact {
        OutageFact::NoQuorum => "Once it has loaded its data, the others restart together. Any that serve by then need a restart later.",
        OutageFact::Stopped => "It stops again afterwards. If it can't load its data, the next start takes back what it safely can.",
        OutageFact::Ended => "Abort this operation, and plan the change or a restart again: it then goes through the members one by one.",
        OutageFact::SettingsRolledBack => "The earlier settings are restored first.",
    }
}

pub fn step(pod: &str) -> String {
    format!("Try the change on {pod}")
}

pub const STEP_NOTE: &str = "It must load its data and keep running. If it can't, no other pod is touched.";
pub const SETTINGS_NOTE: &str =
    "Only this pod reads the new settings. They are written for all once it has loaded its data and keeps running.";
