//! Speeds up context lookups in tables. A lookup walks up the owner tree, and a page's rows are many owners deep.

use leptos::prelude::provide_context;

use super::{use_clock, use_live};

/// Provides the language, clock and stream again at the current owner.
pub fn reprovide_contexts() {
    #[cfg(feature = "ssr")]
    provide_context(crate::i18n::language());
    provide_context(use_clock());
    provide_context(use_live());
}
