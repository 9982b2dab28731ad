//! The endpoints of OpenSaola's packages and operators.

pub(crate) mod operators;
pub(crate) mod package_update;
pub(crate) mod packages;
