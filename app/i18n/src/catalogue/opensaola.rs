//! The sentences about OpenSaola's packages and operators.

pub(super) mod operator;
pub(super) mod package;
pub(super) mod package_error;
mod package_update;
pub(super) mod publish;
