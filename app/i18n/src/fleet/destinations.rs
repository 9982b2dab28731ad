//! The names under which the search finds pages.

use menagerie_model::actions::ActionKind;
use menagerie_view::fleet::search::{GlobalPage, Subpage};

pub struct DestinationMessages {
    pub global: fn(GlobalPage) -> Names,
    pub subpage: fn(Subpage) -> Names,
    /// The words that find an action, besides its title.
    pub action: fn(ActionKind) -> &'static str,
}

/// A page's title and keywords, which the search matches.
pub struct Names {
    pub title: &'static str,
    /// Other words, separated by spaces.
    pub keywords: &'static str,
}
