//! The list of addresses at which Menagerie may contact servers outside Kubernetes.

use menagerie_core::{
    addresses::AllowedAddress,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    addresses::MAX_ALLOWED_ADDRESSES,
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
};
use menagerie_store::{AddressChange, AuditIntent};
use serde_json::json;

use super::{AddressService, authorize, refusal};
use crate::{boxed, input::invalid};

impl AddressService {
    /// Adds an entry unless the list has it, and returns its normal form.
    #[boxed]
    pub async fn allow_address(&self, cx: &RequestContext, pattern: &str) -> Result<String> {
        authorize(cx)?;
        let entry = parse(pattern)?;
        let listed = self.store.allowed_addresses().await?;
        if !listed.contains(&entry) {
            if listed.len() >= MAX_ALLOWED_ADDRESSES.into() {
                return Err(invalid(
                    Field::AllowedAddress,
                    FieldError::TooMany { limit: MAX_ALLOWED_ADDRESSES },
                ));
            }
            let intent = AuditIntent::new(cx, AuditAction::AllowAddress, self.clock.now())
                .with_change(None, Some(json!({ "pattern": entry.to_string() })));
            self.change(AddressChange::Allow(&entry), &intent).await?;
        }
        Ok(entry.to_string())
    }

    /// Removes an entry. Ensembles that depend on it stay in the fleet, but are no longer
    /// contacted.
    #[boxed]
    pub async fn disallow_address(&self, cx: &RequestContext, pattern: &str) -> Result<()> {
        authorize(cx)?;
        let entry = parse(pattern)?;
        if !self.store.allowed_addresses().await?.contains(&entry) {
            return Err(Error::new(AppError::NoSuchGrant, "could not find an allowed address"));
        }
        let intent = AuditIntent::new(cx, AuditAction::DisallowAddress, self.clock.now())
            .with_change(Some(json!({ "pattern": entry.to_string() })), None);
        self.change(AddressChange::Disallow(&entry), &intent).await
    }
}

fn parse(pattern: &str) -> Result<AllowedAddress> {
    pattern.parse().map_err(|error| refusal(Field::AllowedAddress, error))
}
