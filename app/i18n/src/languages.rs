//! The languages, and the macros that choose among their sentences.
//!
//! Each macro takes one argument for each language: English, then Chinese. The catalogue is
//! compiled once for each language, so a browser downloads only its own sentences. To add a
//! language, add a module here, and a sentence wherever the compiler asks for one.

/// Chooses a `&'static str`.
macro_rules! text {
    ($($texts:tt)*) => { in_language!(concat!(), $($texts)*) };
}

/// Like `format!`. The languages share the arguments that follow their sentences, and each must use
/// all of them.
macro_rules! message {
    ($($input:tt)*) => { in_language!(format!(), $($input)*) };
}

/// Like `message!`, for a sentence that agrees with a number. Each language lists its forms in the
/// order of its `plural_form`.
macro_rules! plural {
    ($n:expr, $($input:tt)*) => { in_language!(format_form!(plural_form!($n),), $($input)*) };
}

/// Formats a number with its noun: `count!(3, ["voter", "voters"], ["个投票成员"])`. A Chinese noun
/// includes its measure word.
macro_rules! count {
    ($n:expr, $($nouns:tt)*) => {{
        let n: u64 = $n.into();
        crate::number::with_noun(n, in_language!(as_slice!(), $($nouns)*), plural_form!(n))
    }};
}

/// Pairs an English text with its translation, for a program that looks its phrases up in English.
macro_rules! phrase {
    ($english:tt $($others:tt)*) => { ($english, text!($english $($others)*)) };
}

macro_rules! as_slice {
    ($nouns:tt $(,)?) => {
        &$nouns
    };
}

/// Formats the form with this index, or else the last one.
macro_rules! format_form {
    ($index:expr, [$last:tt $(,)?] $($arguments:tt)*) => {{
        let _ = $index;
        format!($last $($arguments)*)
    }};
    ($index:expr, [$first:tt, $($others:tt)+] $($arguments:tt)*) => {
        match $index {
            0 => format!($first $($arguments)*),
            index => format_form!(index - 1, [$($others)+] $($arguments)*),
        }
    };
}

pub(crate) mod chinese;
pub(crate) mod english;
