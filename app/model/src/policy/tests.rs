//! Tests of the evaluation, validation and text forms of policies.
