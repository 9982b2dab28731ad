//! Validates ensemble and StorageClass names: length per driver, derived names, and names that templates would misread.

use super::not_offered;
use crate::{
    EnsembleName,
    action::create::{ClusterOffer, CreateForm, FieldFault, platform::reads_as_text, stackable},
    ensemble::driver::DriverKind,
    name::LabelFault,
};

/// A StatefulSet's name plus `-NN` and the controller's revision hash must fit into a label of 63 characters.
const NAME_LIMIT: u8 = 52;

pub(super) const fn limit(driver: Option<DriverKind>) -> u8 {
    match driver {
        Some(DriverKind::Stackable) => stackable::NAME_LIMIT,
        _ => NAME_LIMIT,
    }
}

/// Returns the names that must be unused: the ensemble's, and the StatefulSet's if the operator names it differently.
pub(super) fn names_of(name: &EnsembleName, driver: Option<DriverKind>) -> Vec<EnsembleName> {
    let below = (driver == Some(DriverKind::Stackable)).then(|| EnsembleName { name: stackable::stateful_set(&name.name), ..name.clone() });
    std::iter::once(name.clone()).chain(below).collect()
}

/// Applies the driver's naming rules. OpenSaola pastes names into YAML unquoted, and the Stackable operator requires a leading letter.
pub(super) fn text(name: &str, driver: Option<DriverKind>) -> Result<(), FieldFault> {
    if driver == Some(DriverKind::Stackable) && !name.starts_with(|c: char| c.is_ascii_lowercase()) {
        return Err(FieldFault::Label(LabelFault::LetterFirst));
    }
    let misread = driver == Some(DriverKind::OpenSaola) && !reads_as_text(name);
    if misread { Err(FieldFault::NotText { value: name.to_owned() }) } else { Ok(()) }
}

/// Validates the StorageClass, unless the cluster is unknown.
///
/// Empty input selects the cluster's default class, if it has one. OpenSaola gets that class by name, because an empty name doesn't select
/// the default there.
pub(super) fn storage_class(
    form: &CreateForm,
    cluster: Option<&ClusterOffer>,
    driver: Option<DriverKind>,
) -> Result<Option<String>, FieldFault> {
    let Some(cluster) = cluster else { return Ok(None) };
    let (typed, needs_name) = (form.storage_class.trim(), driver == Some(DriverKind::OpenSaola));
    let mut classes = cluster.storage_classes.iter();
    let name = match typed {
        // Trust the user if the classes can't be listed. Most clusters have a default class.
        "" if !cluster.sees_classes && !needs_name => return Ok(None),
        "" => &classes.find(|class| class.default).ok_or(FieldFault::Missing)?.name,
        typed if !cluster.sees_classes || classes.any(|class| class.name == typed) => typed,
        typed => return Err(not_offered(typed)),
    };
    text(name, driver.filter(|_| needs_name))?;
    let is_left_out = typed.is_empty() && !needs_name;
    Ok((!is_left_out).then(|| name.to_owned()))
}
