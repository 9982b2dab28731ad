//! The pages of OpenSaola's packages and operators.

pub(super) mod new_operator;
pub(super) mod operator;
pub(super) mod package;
pub(super) mod package_update;
pub(super) mod packages;
pub(super) mod publish;
