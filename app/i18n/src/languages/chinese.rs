//! The catalogue in Chinese.

/// Calls another macro with this language's argument in place of those of all languages.
macro_rules! in_language {
    ($then:ident!($($before:tt)*), $english:tt, $own:tt $($after:tt)*) => { $then!($($before)* $own $($after)*) };
}

/// Returns 0, because Chinese has no plural.
macro_rules! plural_form {
    ($n:expr) => {{
        let _ = $n;
        0
    }};
}

#[expect(clippy::duplicate_mod, reason = "each language compiles the catalogue with macros of its own")]
#[path = "../catalogue/mod.rs"]
pub(crate) mod catalogue;
