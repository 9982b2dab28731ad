//! The names under which the search finds pages.

use menagerie_model::actions::ActionKind;
use menagerie_view::fleet::search::{GlobalPage, Subpage};

pub struct DestinationMessages {
    /// The title, and other words that find the page.
    pub global: fn(GlobalPage) -> [&'static str; 2],
    /// The title, and other words that find the page.
    pub subpage: fn(Subpage) -> [&'static str; 2],
    /// The words that find an action, besides its title.
    pub action: fn(ActionKind) -> &'static str,
}
