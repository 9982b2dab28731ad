//! Ensembles outside Kubernetes, which global administrators add by their address.
//! `menagerie_tasks::addresses` finds their members.
//!
//! Only they may change an address or the allowed list, because they decide where an ensemble's
//! stored credentials go.

mod allowed;
mod hosts;
mod tree;

use std::{num::NonZeroU16, sync::Arc, time::Duration};

use menagerie_core::{
    addresses::{AllowList, ConnectString, EnsembleAddress},
    clock::Clock,
    config::Config,
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    access::{CredentialId, Scope},
    addresses::{AddressError, MAX_ENSEMBLES},
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
    name::{MAX_LABEL_LEN, check_label},
};
use menagerie_state::FleetState;
use menagerie_store::{AddressChange, AuditIntent, Store, StoredAddress};
use menagerie_view::addresses::{AddressForm, AddressRow, AddressesPage, TreeChoice};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tokio::{
    sync::Notify,
    time::{sleep, timeout},
};
use typed_builder::TypedBuilder;
use uuid::Uuid;

use self::tree::TreeProof;
use crate::{access::AccessService, boxed, input::invalid, sessions::SessionService};

pub use self::hosts::resolve;

/// How long a change waits until this replica shows it. The first look at servers that don't
/// respond takes most of that.
const SHOW_TIMEOUT: Duration = Duration::from_secs(15);
const SHOW_POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Manages the ensembles outside Kubernetes, and the allowed list.
#[derive(TypedBuilder)]
pub struct AddressService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    state: Arc<FleetState>,
    started_at: Timestamp,
    access: Arc<AccessService>,
    sessions: Arc<SessionService>,
    #[builder(default, setter(skip))]
    changed: Notify,
}

/// A checked address, ready to be stored.
struct AddressPlan {
    before: Option<StoredAddress>,
    after: StoredAddress,
    /// `Same` or `New`, if a changed address isn't proven to lead to the same tree.
    tree: Option<TreeChoice>,
}

impl AddressService {
    #[boxed]
    pub async fn get_addresses(&self, cx: &RequestContext) -> Result<AddressesPage> {
        authorize(cx)?;
        let (stored, allowed) =
            tokio::try_join!(self.store.ensemble_addresses(), self.store.allowed_addresses())?;
        let local = self.config.local_addresses.iter().map(|address| self.to_row(address, true));
        Ok(AddressesPage {
            rows: local
                .chain(stored.iter().map(|stored| self.to_row(&stored.address, false)))
                .collect(),
            allowed: allowed.iter().map(ToString::to_string).collect(),
            now: self.clock.now(),
        })
    }

    /// Returns what [`Self::save_address`] would store.
    #[boxed]
    pub async fn plan_address(
        &self,
        cx: &RequestContext,
        form: &AddressForm,
    ) -> Result<AddressRow> {
        authorize(cx)?;
        Ok(self.to_planned_row(&self.plan(form).await?))
    }

    /// Adds an ensemble, or changes its address if `form.edit` allows that. Its servers needn't
    /// respond.
    #[boxed]
    pub async fn save_address(
        &self,
        cx: &RequestContext,
        form: &AddressForm,
    ) -> Result<AddressRow> {
        authorize(cx)?;
        let plan = self.plan(form).await?;
        let AddressPlan { before, after, tree } = &plan;
        let mut after_json = audit_json(&after.address);
        if let Some(tree) = tree {
            after_json["tree"] = json!(tree);
        }
        let intent = AuditIntent::new(cx, AuditAction::SetAddress, self.clock.now())
            .with_ensemble(&after.address.name)
            .with_change(
                before.as_ref().map(|before| audit_json(&before.address)),
                Some(after_json),
            );
        match before {
            Some(before) if before == after => {}
            Some(before) => self.change(AddressChange::Replace { before, after }, &intent).await?,
            None => self.change(AddressChange::Add(after), &intent).await?,
        }
        // A credential that is added next is only for the ensembles that are known by then.
        self.wait_until_shown(&after.address.name, Some(after)).await;
        Ok(self.to_planned_row(&plan))
    }

    /// Forgets an ensemble. Its servers aren't touched, and its backups and history stay.
    #[boxed]
    pub async fn remove_address(&self, cx: &RequestContext, name: &EnsembleName) -> Result<()> {
        authorize(cx)?;
        let stored = self
            .store
            .ensemble_addresses()
            .await?
            .into_iter()
            .find(|stored| stored.address.name == *name);
        let stored = stored.ok_or_else(|| {
            Error::new(
                AppError::NoEnsemble { name: name.clone() },
                "could not find a stored address",
            )
        })?;
        let intent = AuditIntent::new(cx, AuditAction::RemoveAddress, self.clock.now())
            .with_ensemble(name)
            .with_change(Some(audit_json(&stored.address)), None);
        self.change(AddressChange::Remove(&stored.uid), &intent).await?;
        self.wait_until_shown(name, None).await;
        Ok(())
    }

    /// Returns each ensemble that this replica should follow, with the addresses that it may use
    /// for it.
    #[boxed]
    pub async fn addresses_to_follow(&self) -> Result<Vec<(StoredAddress, Arc<AllowList>)>> {
        let mut stored = self.store.ensemble_addresses().await?;
        stored.retain(|stored| !self.is_local(&stored.address.name));
        let listed =
            if stored.is_empty() { Vec::new() } else { self.store.allowed_addresses().await? };
        let allowed = Arc::new(AllowList::Only(listed));
        let local = self.config.local_addresses.iter().map(|address| {
            // The same address is the same ensemble at the next start, and has the same
            // credentials.
            let uid = hex::encode(&Sha256::digest(address.connect_string.to_string())[..16]).into();
            (
                StoredAddress { address: address.clone(), uid, created_at: self.started_at },
                Arc::new(AllowList::Anywhere),
            )
        });
        Ok(local.chain(stored.into_iter().map(|stored| (stored, allowed.clone()))).collect())
    }

    /// Completes when this replica has changed an address or the allowed list.
    #[boxed]
    pub async fn changed(&self) {
        self.changed.notified().await;
    }

    pub fn credential_ids(&self, name: &EnsembleName) -> Vec<CredentialId> {
        self.access
            .usable_credentials(name)
            .into_iter()
            .map(|encrypted| encrypted.credential.id)
            .collect()
    }

    async fn plan(&self, form: &AddressForm) -> Result<AddressPlan> {
        let mut address = parse_form(form)?;
        let all = self.store.ensemble_addresses().await?;
        let before = all.iter().find(|stored| stored.address.name == address.name);
        if self.is_local(&address.name) || (before.is_some() && !form.edit) {
            return Err(refusal(Field::Name, AddressError::Exists));
        }
        match before {
            Some(before) => {
                address = parse_form(&form.rebase(&self.to_row(&before.address, false).to_form()))?
            }
            None if all.len() >= MAX_ENSEMBLES.into() => {
                return Err(invalid(Field::Name, FieldError::TooMany { limit: MAX_ENSEMBLES }));
            }
            None => {}
        }
        let hosts = self.check_hosts(&address).await?;
        let mut after = StoredAddress {
            address,
            uid: Uuid::now_v7().to_string().into(),
            created_at: self.clock.now(),
        };
        let Some(before) = before else {
            return Ok(AddressPlan { before: None, after, tree: None });
        };
        let proof = Box::pin(self.compare_trees(&before.address, &after.address, &hosts)).await;
        let tree = match (proof, form.tree) {
            (TreeProof::Same, _) => None,
            (TreeProof::Other, Some(TreeChoice::AsProven)) => Some(TreeChoice::New),
            (_, None | Some(TreeChoice::AsProven)) => {
                return Err(refusal(Field::ConnectString, AddressError::UnprovenTree));
            }
            (_, chosen) => chosen,
        };
        if tree != Some(TreeChoice::New) {
            after = StoredAddress { address: after.address, ..before.clone() };
        }
        Ok(AddressPlan { before: Some(before.clone()), after, tree })
    }

    async fn change(&self, change: AddressChange<'_>, intent: &AuditIntent) -> Result<()> {
        if !self.store.change_addresses(change, intent).await? {
            return Err(Error::new(
                AppError::Changed,
                "could not change an address: it has changed in the meantime",
            ));
        }
        self.changed.notify_one();
        Ok(())
    }

    async fn wait_until_shown(&self, name: &EnsembleName, stored: Option<&StoredAddress>) {
        let expected = stored
            .map(|stored| (stored.uid.clone(), Some(stored.address.connect_string.to_string())));
        let wait = async {
            while self
                .state
                .observed(name)
                .map(|observed| (observed.uid.clone(), observed.client_endpoint.clone()))
                != expected
            {
                sleep(SHOW_POLL_INTERVAL).await;
            }
        };
        timeout(SHOW_TIMEOUT, wait).await.ok_or_debug("could not show a changed address in time");
    }

    fn is_local(&self, name: &EnsembleName) -> bool {
        self.config.local_addresses.iter().any(|address| address.name == *name)
    }

    fn to_planned_row(&self, plan: &AddressPlan) -> AddressRow {
        AddressRow {
            is_new_tree: plan.tree == Some(TreeChoice::New),
            ..self.to_row(&plan.after.address, false)
        }
    }

    fn to_row(&self, address: &EnsembleAddress, is_from_flag: bool) -> AddressRow {
        AddressRow {
            name: address.name.clone(),
            connect_string: address.connect_string.to_string(),
            uses_tls: address.uses_tls,
            admin_port: address.admin_port,
            is_from_flag,
            health: self.state.statuses.find(&address.name).map(|row| row.status.health),
            is_new_tree: false,
        }
    }
}

fn parse_form(form: &AddressForm) -> Result<EnsembleAddress> {
    let label = |field, text: &str| match check_label(text.trim(), MAX_LABEL_LEN) {
        Ok(()) => Ok(text.trim().to_owned()),
        Err(error) => Err(invalid(field, FieldError::Label(error))),
    };
    let name = EnsembleName::by_address(
        label(Field::AddressGroup, &form.group)?,
        label(Field::Name, &form.name)?,
    );
    let connect_string: ConnectString =
        form.connect_string.parse().map_err(|error| refusal(Field::ConnectString, error))?;
    let admin_port = match form.admin_port.trim() {
        "" => None,
        text => {
            let port: NonZeroU16 = text.parse().map_err(|_| {
                invalid(Field::AdminPort, FieldError::OutOfBounds { min: 1, max: u16::MAX })
            })?;
            Some(port.get())
        }
    };
    Ok(EnsembleAddress { name, connect_string, uses_tls: form.tls, admin_port })
}

fn authorize(cx: &RequestContext) -> Result<()> {
    cx.authorize_within(Verb::Admin, &Scope::Everything)
}

fn refusal(field: Field, error: AddressError) -> Error {
    invalid(field, FieldError::Address(error))
}

fn audit_json(address: &EnsembleAddress) -> Value {
    json!({
        "connect_string": address.connect_string.to_string(),
        "tls": address.uses_tls,
        "admin_port": address.admin_port,
    })
}
