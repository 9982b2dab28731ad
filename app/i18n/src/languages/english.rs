//! The catalogue in English.

/// Calls another macro with this language's argument in place of those of all languages.
macro_rules! in_language {
    ($then:ident!($($before:tt)*), $own:tt, $chinese:tt $($after:tt)*) => {
        $then!($($before)* $own $($after)*)
    };
}

/// Returns 0 for the singular, and 1 for the plural.
macro_rules! plural_form {
    ($n:expr) => {
        usize::from($n != 1)
    };
}

#[path = "../catalogue/mod.rs"]
pub(crate) mod catalogue;
