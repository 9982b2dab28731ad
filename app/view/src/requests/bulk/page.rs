//! The page that plans a bulk change: its URL parameters and its content.

use crate::checkbox;
use menagerie_model::{
    Timestamp,
    actions::settings::SettingKey,
    error::AppError,
    operations::{ControlRequest, OperationRow},
    requests::{ChangeRequest, bulk::BulkPlan},
};
use serde::{Deserialize, Serialize};

use crate::{actions::settings::form::SettingInput, requests::bulk::form::BulkForm};

/// The parameter with ensemble names, separated by white space. It is short because the fleet's
/// checkboxes repeat it.
pub const ENSEMBLES_PARAM: &str = "e";
/// The input that restores a setting's default. An empty one leaves the setting alone, since its
/// value differs between ensembles.
pub const DEFAULT_VALUE: &str = "default";

/// The page's input. The first ensemble is the canary.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BulkQuery {
    pub form: BulkForm,
    /// Whether to show the plan instead of the form.
    pub is_review: bool,
}

impl BulkQuery {
    /// Parses the pairs of a query string or form body. Ignores unknown names.
    pub fn from_pairs(pairs: Vec<(String, String)>) -> Self {
        let mut query = Self::default();
        for (name, value) in pairs {
            let form = &mut query.form;
            match (name.as_str(), SettingKey::from_key(&name)) {
                (ENSEMBLES_PARAM, _) => {
                    form.ensembles.extend(value.split_whitespace().map(str::to_owned))
                }
                ("action", _) => form.action = value,
                ("version", _) => form.version = value,
                ("concurrency", _) => form.concurrency = value,
                ("review", _) => query.is_review = checkbox::is_checked(&value),
                (_, Some(key)) => match value.trim() {
                    "" => {}
                    DEFAULT_VALUE => form.settings.push(SettingInput { key, value: String::new() }),
                    _ => form.settings.push(SettingInput { key, value }),
                },
                _ => {}
            }
        }
        query
    }

    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        let form = &self.form;
        let mut pairs = vec![
            (ENSEMBLES_PARAM, form.ensembles.join(" ")),
            ("action", form.action.clone()),
            ("version", form.version.clone()),
            ("concurrency", form.concurrency.clone()),
        ];
        pairs.extend(
            form.settings.iter().map(|input| (input.key.key(), setting_text(input).to_owned())),
        );
        pairs.extend(self.is_review.then(|| ("review", "yes".to_owned())));
        pairs
    }

    /// Returns what was entered for a setting.
    pub fn setting(&self, key: SettingKey) -> &str {
        self.form.settings.iter().find(|input| input.key == key).map_or("", setting_text)
    }
}

fn setting_text(input: &SettingInput) -> &str {
    if input.value.is_empty() { DEFAULT_VALUE } else { &input.value }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum BulkPage {
    Form {
        /// The lines of the list of ensembles.
        ensembles: Vec<String>,
        /// The versions to offer for an upgrade.
        versions: Vec<String>,
        /// Why the input couldn't be planned.
        error: Option<AppError>,
    },
    Plan(BulkPlan),
}

/// The progress of a bulk change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BulkProgress {
    /// Its subject is the bulk change.
    pub request: ChangeRequest,
    /// The operations of the active items.
    pub operations: Vec<OperationRow>,
    /// The controls that the viewer can use now.
    pub controls: Vec<ControlRequest>,
    pub now: Timestamp,
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn empty_setting_is_left_alone_and_default_restores_it() {
        let pairs = [
            ("e", "a/b/c\r\n a/b/d"),
            ("e", "a/b/e"),
            ("tickTime", " "),
            ("initLimit", "default"),
            ("syncLimit", "7"),
        ];
        let form = BulkQuery::from_pairs(
            pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).into(),
        )
        .form;
        assert_eq!(form.ensembles, ["a/b/c", "a/b/d", "a/b/e"]);
        let settings: Vec<_> =
            form.settings.iter().map(|input| (input.key, input.value.as_str())).collect();
        assert_eq!(settings, [(SettingKey::InitLimit, ""), (SettingKey::SyncLimit, "7")]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn query_survives_its_pairs(pairs in prop::collection::vec(("e|action|review|tickTime|other", "default|yes|[a-c/ \n]{0,8}"), 0..8)) {
            let query = BulkQuery::from_pairs(pairs);
            let pairs = query.pairs().into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
            prop_assert_eq!(BulkQuery::from_pairs(pairs), query);
        }
    }
}
