//! Validates ensemble and StorageClass names: length per driver, derived names, and names that templates would misread.

use super::not_offered;
use crate::{
    EnsembleName,
    action::create::{ClusterOffer, CreateForm, FieldError, platform::is_yaml_string, stackable},
    ensemble::driver::DriverKind,
    name::LabelError,
};

/// A StatefulSet's name plus `-NN` and the controller's revision hash must fit into a label of 63 characters.
const MAX_NAME_LEN: u8 = 52;

pub(super) const fn max_name_len(driver: Option<DriverKind>) -> u8 {
    match driver {
        Some(DriverKind::Stackable) => stackable::MAX_NAME_LEN,
        _ => MAX_NAME_LEN,
    }
}

/// Returns the names that must be unused: the ensemble's, and the StatefulSet's if the operator names it differently.
pub(super) fn required_names(name: &EnsembleName, driver: Option<DriverKind>) -> Vec<EnsembleName> {
    let derived =
        (driver == Some(DriverKind::Stackable)).then(|| EnsembleName { name: stackable::stateful_set_name(&name.name), ..name.clone() });
    std::iter::once(name.clone()).chain(derived).collect()
}

/// Applies the driver's naming rules. OpenSaola pastes names into YAML unquoted, and the Stackable operator requires a leading letter.
pub(super) fn check_name_syntax(name: &str, driver: Option<DriverKind>) -> Result<(), FieldError> {
    if driver == Some(DriverKind::Stackable) && !name.starts_with(|c: char| c.is_ascii_lowercase()) {
        return Err(FieldError::Label(LabelError::LetterFirst));
    }
    let is_misread = driver == Some(DriverKind::OpenSaola) && !is_yaml_string(name);
    if is_misread { Err(FieldError::NotText { value: name.to_owned() }) } else { Ok(()) }
}

/// Validates the StorageClass, unless the cluster is unknown.
///
/// Empty input selects the cluster's default class, if it has one. OpenSaola gets that class by name, because an empty name doesn't select
/// the default there.
pub(super) fn check_storage_class(
    form: &CreateForm,
    cluster: Option<&ClusterOffer>,
    driver: Option<DriverKind>,
) -> Result<Option<String>, FieldError> {
    let Some(cluster) = cluster else { return Ok(None) };
    let input = form.storage_class.trim();
    let needs_name = driver == Some(DriverKind::OpenSaola);
    let mut classes = cluster.storage_classes.iter();
    let name = match input {
        // Trust the user if the classes can't be listed. Most clusters have a default class.
        "" if !cluster.can_list_classes && !needs_name => return Ok(None),
        "" => &classes.find(|class| class.default).ok_or(FieldError::Missing)?.name,
        input if !cluster.can_list_classes || classes.any(|class| class.name == input) => input,
        input => return Err(not_offered(input)),
    };
    check_name_syntax(name, driver.filter(|_| needs_name))?;
    let is_omitted = input.is_empty() && !needs_name;
    Ok((!is_omitted).then(|| name.to_owned()))
}
