//! The messages of OpenSaola's packages and operators.

pub mod operator;
pub mod package;
pub mod publish;
