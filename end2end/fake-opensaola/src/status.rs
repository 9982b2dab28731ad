//! An object's status and conditions, written only when they have changed.

use k8s_openapi::{apimachinery::pkg::apis::meta::v1::Time, jiff::Timestamp};
use kube::{
    Api, ResourceExt,
    api::{Patch, PatchParams},
    core::DynamicObject,
};
use serde_json::{Map, Value, json};

use crate::{merge::merge_patch, platform::OperatorError};

pub struct Status {
    stored: Value,
    pub fields: Map<String, Value>,
    conditions: Vec<Value>,
    generation: i64,
}

impl Status {
    pub fn from_object(object: &DynamicObject) -> Self {
        let stored = object
            .data
            .get("status")
            .filter(|status| status.is_object())
            .cloned()
            .unwrap_or_else(|| json!({}));
        let fields = stored.as_object().cloned().unwrap_or_default();
        let conditions =
            fields.get("conditions").and_then(Value::as_array).cloned().unwrap_or_default();
        Self {
            stored,
            fields,
            conditions,
            generation: object.metadata.generation.unwrap_or_default(),
        }
    }

    pub fn text(&self, name: &str) -> &str {
        self.fields.get(name).and_then(Value::as_str).unwrap_or_default()
    }

    pub fn observed_generation(&self) -> i64 {
        self.fields.get("observedGeneration").and_then(Value::as_i64).unwrap_or_default()
    }

    pub fn set_condition(&mut self, kind: &str, is_true: bool, reason: &str, message: &str) {
        self.set(kind, if is_true { "True" } else { "False" }, reason, message);
    }

    /// Sets a step's condition to `Unknown`, and returns for how many seconds it has been so.
    pub fn mark_pending(&mut self, kind: &str, message: &str) -> i64 {
        self.set(kind, "Unknown", "Initing", message);
        let since = self
            .conditions
            .iter()
            .find(|condition| condition["type"] == kind)
            .map(|condition| condition["lastTransitionTime"].clone());
        let since = since.and_then(|since| serde_json::from_value::<Time>(since).ok());
        since.map_or(0, |since| Timestamp::now().as_second() - since.0.as_second())
    }

    /// Sets a condition for the object's generation. Any change to it updates `lastTransitionTime`.
    fn set(&mut self, kind: &str, status: &str, reason: &str, message: &str) {
        let mut condition = json!({
            "type": kind,
            "status": status,
            "reason": reason,
            "message": message,
            "observedGeneration": self.generation,
        });
        let existing = self.conditions.iter_mut().find(|existing| existing["type"] == kind);
        if let Some(existing) = &existing {
            condition["lastTransitionTime"] = existing["lastTransitionTime"].clone();
            if condition == **existing {
                return;
            }
        }
        condition["lastTransitionTime"] = json!(Time(Timestamp::now()));
        match existing {
            Some(existing) => *existing = condition,
            None => self.conditions.push(condition),
        }
    }

    pub fn mark_succeeded(&mut self, kind: &str) {
        self.set_condition(kind, true, &format!("{kind}Success"), "Succeeded");
    }

    /// Marks a step as failed and the object as Unavailable. Doesn't advance `observedGeneration`.
    pub fn mark_failed(&mut self, kind: &str, message: &str) {
        self.set_condition(kind, false, &format!("{kind}Failed"), message);
        self.fields.insert("reason".into(), json!(message));
        self.fields.insert("state".into(), json!("Unavailable"));
    }

    pub fn has_condition(&self, kind: &str) -> bool {
        self.conditions.iter().any(|condition| condition["type"] == kind)
    }

    pub fn remove_condition(&mut self, kind: &str) {
        self.conditions.retain(|condition| condition["type"] != kind);
    }

    /// Marks all steps of the generation as done. This doesn't imply that the workload is healthy.
    pub fn mark_available(&mut self) {
        self.fields.insert("state".into(), json!("Available"));
        self.fields.insert("observedGeneration".into(), json!(self.generation));
        self.fields.remove("reason");
    }

    pub async fn write(
        &mut self,
        api: &Api<DynamicObject>,
        object: &DynamicObject,
    ) -> Result<(), OperatorError> {
        self.fields.insert("conditions".into(), json!(self.conditions));
        let fields = Value::Object(self.fields.clone());
        if let Some(patch) = merge_patch(&self.stored, &fields) {
            api.patch_status(
                &object.name_any(),
                &PatchParams::default(),
                &Patch::Merge(json!({"status": patch})),
            )
            .await?;
            self.stored = fields;
        }
        Ok(())
    }
}
