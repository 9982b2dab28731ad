//! Puts the availability of an ensemble's actions into words for its header.

use menagerie_i18n::Messages;
use menagerie_model::{Language, VariantArray, plan::GuardFact};
use menagerie_view::ensemble::page::{ActionAvailability, ActionButton, Blocker};

/// Returns a button for each action that is offered.
pub fn action_buttons(abilities: &[ActionAvailability]) -> Vec<ActionButton> {
    let offered = abilities.iter().filter(|ability| ability.is_offered());
    offered
        .map(|ability| ActionButton {
            action: ability.action,
            blocker: ability.blocked_by.as_ref().map(blocker),
        })
        .collect()
}

fn blocker(fact: &GuardFact) -> Blocker {
    let reasons = std::array::from_fn(|index| {
        let text = Messages::for_language(Language::VARIANTS[index]);
        (text.plan.guard)(fact)
    });
    Blocker { kind: fact.into(), reasons }
}

#[cfg(test)]
mod tests {
    use menagerie_model::actions::ActionKind;
    use menagerie_view::ensemble::page::BlockerKind;

    use super::*;

    #[test]
    fn buttons_omit_inapplicable_actions_and_give_reasons_in_each_language() {
        let ability = |action, blocked_by| ActionAvailability { action, blocked_by };
        let buttons = action_buttons(&[
            ability(ActionKind::Restart, None),
            ability(ActionKind::Start, Some(GuardFact::IsStopped { stopped: false })),
            ability(ActionKind::Scale, Some(GuardFact::StateUnknown)),
        ]);
        let [
            ActionButton { blocker: None, .. },
            ActionButton { action: ActionKind::Scale, blocker: Some(blocker) },
        ] = &buttons[..]
        else {
            panic!("{buttons:?}")
        };
        assert_eq!(blocker.kind, BlockerKind::Temporary);
        assert!(
            Language::English.select(&blocker.reasons).is_ascii()
                && !Language::Chinese.select(&blocker.reasons).is_ascii()
        );
    }
}
