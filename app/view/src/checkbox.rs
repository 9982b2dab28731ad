//! A `bool` in the form that browsers send: `yes` if a box is checked. Use it with
//! `#[serde(default, with = "checkbox")]`.

use serde::{Deserialize, Deserializer, Serializer};

/// Returns the field's value. It is empty for an unchecked box, so URLs leave it out.
pub const fn value(is_checked: bool) -> &'static str {
    if is_checked { "yes" } else { "" }
}

/// Accepts only `yes`, because some boxes confirm a deletion.
pub fn is_checked(text: &str) -> bool {
    text == value(true)
}

pub fn serialize<S: Serializer>(is_checked: &bool, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(value(*is_checked))
}

pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<bool, D::Error> {
    Ok(is_checked(&String::deserialize(deserializer)?))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::backups::schedule::ScheduleForm;

    #[test]
    fn only_yes_checks_a_box() {
        for (sent, expected) in [
            (json!({"reset": "yes"}), true),
            (json!({"reset": "no"}), false),
            (json!({"reset": ""}), false),
            (json!({}), false),
        ] {
            let form: ScheduleForm = serde_json::from_value(sent.clone()).unwrap();
            assert_eq!(form.reset, expected, "{sent}");
            assert_eq!(json!(form)["reset"], if expected { "yes" } else { "" });
        }
    }
}
