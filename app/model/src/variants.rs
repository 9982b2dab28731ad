//! The variants of an enum as an array, which unlike strum's slice can be mapped and iterated by
//! value.

use strum::VariantArray;

/// Returns the first `N` variants, in the order of their declaration.
pub const fn variants<T: VariantArray + Copy, const N: usize>() -> [T; N] {
    const { *T::VARIANTS.first_chunk().expect("the enum has fewer variants") }
}
