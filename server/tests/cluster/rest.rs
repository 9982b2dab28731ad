//! Tests of the REST API as a whole.

mod curl;
mod retries;
