//! Users and their permissions.
//!
//! Roles grant verbs, and a binding applies a role to a scope of the fleet. Access is denied by default, and only bindings grant it.

mod account;
mod company;
mod credential;
mod fresh;
mod rights;
mod role;
mod scope;
mod token;
pub mod viewer;
mod why;

pub use account::{
    AccountForm, AccountId, AccountKind, AccountRow, BindingId, BindingRow, PeoplePage, PeopleQuery, SessionRow, SessionsPage,
};
pub use company::{CompanyPage, CompanyPerson, CompanyQuery, EVERYBODY, GroupRule, GroupRuleForm, GroupRuleId, Provider};
pub use credential::{Credential, CredentialForm, CredentialId, CredentialRow, CredentialsPage, PemFault, Scheme, TlsFault};
pub use fresh::Fresh;
pub use rights::{Binding, Rights, least_of};
pub use role::{Role, Verb, rule_book};
pub use scope::{Scope, ScopeFault};
pub use token::{TokenForm, TokenId, TokenRow, TokensPage};
pub use why::{Bearing, Why, WhyQuery};
