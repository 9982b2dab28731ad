//! Validates the create form. All errors are reported at once, each with its field.

use menagerie_model::{
    EnsembleName,
    actions::{
        create::{
            ClusterOffer, CreateSpec, VersionOffer, VolumePolicy,
            platform::{Package, is_watched, is_yaml_string},
            stackable,
        },
        pod_template::{
            AntiAffinity, PodChange, PodFieldError, PodKey, PodTemplateSource, PodValues,
            ReadOnlyReason,
        },
        size::SizeError,
    },
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        release,
    },
    form_field::{Field, FieldError, InvalidField},
    kubernetes::{
        node::{Node, NodeFit, Unschedulable},
        quantity::Quantity,
    },
    name::{LabelError, MAX_LABEL_LEN, check_label},
};

use super::{CreateForm, CreateOffer, features};
use crate::actions::errors::Errors;

/// A StatefulSet's name plus `-NN` and the controller's revision hash must fit into a label of 63
/// characters.
const MAX_NAME_LEN: u8 = 52;

/// The heap can use at most three quarters of the memory limit, because the JVM needs memory
/// outside it.
const MAX_HEAP_SHARE: (u64, u64) = (3, 4);
/// The minimum with which a server of an empty ensemble starts and responds in time.
pub const MIN_CPU: (&str, Quantity) = ("20m", Quantity::from_milli(20));
pub const MIN_MEMORY: (&str, Quantity) = ("192Mi", Quantity::from_mib(192));
pub const MIN_STORAGE: (&str, Quantity) = ("64Mi", Quantity::from_mib(64));
pub const MIN_HEAP_MB: u32 = 64;

/// Validates the form against the cluster's options.
///
/// `taken_by` returns the kind and name of the object that already uses a name. `nodes` returns a
/// cluster's nodes, if they are visible.
pub fn check(
    form: &CreateForm,
    offer: &CreateOffer,
    taken_by: impl Fn(&EnsembleName) -> Option<String>,
    nodes: impl Fn(&str) -> Option<Vec<Node>>,
) -> Result<(EnsembleName, CreateSpec), Vec<InvalidField>> {
    let mut errors = Errors::default();
    let cluster = errors.record(Field::Cluster, check_cluster(form, offer));
    let driver = errors.record(Field::Driver, check_driver(form, cluster));
    let name = EnsembleName::new(form.cluster.trim(), form.namespace.trim(), form.name.trim());
    errors.record(
        Field::Namespace,
        check_name(&name.namespace, MAX_LABEL_LEN)
            .and_then(|()| check_namespace(&name.namespace, cluster)),
    );
    let valid_name = errors.record(
        Field::Name,
        check_name(&name.name, max_name_len(driver))
            .and_then(|()| check_name_syntax(&name.name, driver)),
    );
    if let Some(by) =
        valid_name.and_then(|()| required_names(&name, driver).iter().find_map(&taken_by))
    {
        errors.add(Field::Name, FieldError::Taken { by });
    }
    let members =
        errors.record(Field::Members, SizeError::check(&form.members).map_err(FieldError::Members));
    let observers = members.zip(driver).and_then(|(voters, driver)| {
        errors.record(Field::Observers, features::check_observers(&form.observers, voters, driver))
    });
    let version = errors.record(Field::Version, check_version(form, offer, driver));
    let cpu = errors.record(Field::Cpu, check_quantity(&form.cpu, MIN_CPU));
    let memory = errors.record(Field::Memory, check_quantity(&form.memory, MIN_MEMORY));
    let heap_mb = errors.record(
        Field::HeapMb,
        check_heap(&form.heap_mb, memory.as_ref().map(|(_, memory)| *memory), driver),
    );
    let storage = errors.record(Field::Storage, check_quantity(&form.storage, MIN_STORAGE));
    let storage_class =
        errors.record(Field::StorageClass, check_storage_class(form, cluster, driver));
    let volumes = errors.record(Field::Volumes, check_volumes(&form.volumes, driver));
    let network_policy = match form.network_policy.as_str() {
        super::REQUIRED => Ok(true),
        input => parse_yes_no(input)
            .map(|is_wanted| is_wanted && driver == Some(DriverKind::StatefulSet)),
    };
    let network_policy = errors.record(Field::NetworkPolicy, network_policy);
    let pods = check_pods(form, driver, &mut errors);
    let settings =
        driver.and_then(|driver| errors.record_all(features::check_settings(form, driver)));
    let security =
        driver.and_then(|driver| errors.record_all(features::check_security(form, driver)));
    if form.log_format.trim() == "json"
        && version.is_some_and(|offer| !release::has_logback(&offer.version))
    {
        errors.add(
            Field::Pod(PodKey::LogFormat),
            FieldError::Pod(PodFieldError::Refused { reason: ReadOnlyReason::LogByImage }),
        );
    }
    let spec = || {
        let version = version?;
        Some(CreateSpec {
            driver: driver?,
            members: members?,
            observers: observers?,
            version: version.version.clone(),
            image: version.image.clone(),
            cpu: cpu?.0,
            memory: memory?.0,
            heap_mb: heap_mb?,
            storage: storage?.0,
            storage_class: storage_class?,
            volumes: volumes?,
            pods: pods?,
            package: select_package(&name, driver, cluster?),
            network_policy: network_policy?,
            reuses_volumes: form.reuse_volumes,
            settings: settings?,
            security: security?,
        })
    };
    match spec() {
        Some(spec) if errors.0.is_empty() => {
            match nodes(&name.cluster).and_then(|nodes| check_placement(&spec, &nodes)) {
                None => Ok((name, spec)),
                Some(error) => Err(vec![error]),
            }
        }
        _ => Err(errors.0),
    }
}

/// Validates the pod template fields by the rules of the object that would store them.
fn check_pods(
    form: &CreateForm,
    driver: Option<DriverKind>,
    errors: &mut Errors,
) -> Option<Vec<PodChange>> {
    let source = PodTemplateSource::for_driver(driver?, ScalingMethod::Menagerie)?;
    let request = PodValues::from([(PodKey::Cpu, form.cpu.trim().to_owned())]);
    errors.record_all(form.pod_form().changes(source, &request, &[]))
}

/// Trims the input. Fails if nothing remains.
fn required(text: &str) -> Result<&str, FieldError> {
    match text.trim() {
        "" => Err(FieldError::Missing),
        text => Ok(text),
    }
}

fn not_offered(value: &str) -> FieldError {
    FieldError::NotOffered { value: value.to_owned() }
}

fn check_cluster<'a>(
    form: &CreateForm,
    offer: &'a CreateOffer,
) -> Result<&'a ClusterOffer, FieldError> {
    let name = required(&form.cluster)?;
    offer.clusters.iter().find(|cluster| cluster.name == name).ok_or_else(|| not_offered(name))
}

fn check_name(text: &str, limit: u8) -> Result<(), FieldError> {
    check_label(required(text)?, limit).map_err(FieldError::Label)
}

fn parse_yes_no(text: &str) -> Result<bool, FieldError> {
    match required(text)? {
        "yes" => Ok(true),
        "no" => Ok(false),
        value => Err(not_offered(value)),
    }
}

/// Accepts a driver that can create ensembles and whose resource types the cluster serves.
fn check_driver(
    form: &CreateForm,
    cluster: Option<&ClusterOffer>,
) -> Result<DriverKind, FieldError> {
    let value = required(&form.driver)?;
    let driver = DriverKind::CREATABLE
        .into_iter()
        .find(|driver| driver.into_str() == value)
        .ok_or_else(|| not_offered(value))?;
    let Some(cluster) = cluster else { return Ok(driver) };
    match cluster.package {
        Err(missing) if driver == DriverKind::OpenSaola => Err(FieldError::Platform { missing }),
        _ if !cluster.drivers.contains(&driver) => Err(FieldError::NoOperator { driver }),
        _ => Ok(driver),
    }
}

/// Rejects a namespace that Menagerie doesn't watch, because the new ensemble would be invisible.
fn check_namespace(namespace: &str, cluster: Option<&ClusterOffer>) -> Result<(), FieldError> {
    match cluster.and_then(|cluster| cluster.only_namespace.as_ref()) {
        Some(only) if only != namespace => Err(FieldError::OtherNamespace { only: only.clone() }),
        _ => Ok(()),
    }
}

/// Returns the OpenSaola package and its operator, preferring an operator that watches the
/// namespace.
fn select_package(
    name: &EnsembleName,
    driver: Option<DriverKind>,
    cluster: &ClusterOffer,
) -> Option<Package> {
    if driver != Some(DriverKind::OpenSaola) {
        return None;
    }
    let package = cluster.package.clone().ok()?;
    let watching =
        cluster.operators.iter().find(|operator| is_watched(&operator.watches, &name.namespace));
    Some(Package {
        operator: watching.map_or(package.operator, |watching| watching.baseline.clone()),
        ..package
    })
}

/// Finds the offered version. Accepts any driver's version if the driver is unknown.
fn check_version<'a>(
    form: &CreateForm,
    offer: &'a CreateOffer,
    driver: Option<DriverKind>,
) -> Result<&'a VersionOffer, FieldError> {
    let version = required(&form.version)?;
    let fits = |offered: &&VersionOffer| {
        offered.version == version && driver.is_none_or(|driver| driver == offered.driver)
    };
    offer.versions.iter().find(fits).ok_or_else(|| not_offered(version))
}

/// Accepts a volume policy that the driver supports, or any policy if the driver is unknown.
fn check_volumes(text: &str, driver: Option<DriverKind>) -> Result<VolumePolicy, FieldError> {
    let value = required(text)?;
    let fits = |volumes: &VolumePolicy| {
        driver.is_none_or(|driver| VolumePolicy::supported_by(driver).contains(volumes))
    };
    value.parse::<VolumePolicy>().ok().filter(fits).ok_or_else(|| not_offered(value))
}

pub fn check_quantity(
    text: &str,
    (min_text, min): (&str, Quantity),
) -> Result<(String, Quantity), FieldError> {
    let text = required(text)?;
    let quantity =
        Quantity::parse(text).ok_or_else(|| FieldError::NotAQuantity { value: text.to_owned() })?;
    if quantity < min {
        Err(FieldError::TooSmall { min: min_text.to_owned() })
    } else {
        Ok((text.to_owned(), quantity))
    }
}

/// Validates the heap, and compares it with the memory limit if that is valid.
///
/// Ignores the input for Stackable, whose operator always derives the heap from the memory.
fn check_heap(
    text: &str,
    memory: Option<Quantity>,
    driver: Option<DriverKind>,
) -> Result<u32, FieldError> {
    if let (Some(DriverKind::Stackable), Some(memory)) = (driver, memory) {
        return Ok(stackable::heap_mb(memory));
    }
    let text = required(text)?;
    let heap_mb: u32 =
        text.parse().map_err(|_| FieldError::NotANumber { value: text.to_owned() })?;
    if heap_mb < MIN_HEAP_MB {
        return Err(FieldError::TooSmall { min: MIN_HEAP_MB.to_string() });
    }
    memory.map_or(Ok(()), |memory| check_heap_share(heap_mb, memory)).map(|()| heap_mb)
}

/// Checks that the heap leaves enough of the memory limit free.
pub fn check_heap_share(heap_mb: u32, memory: Quantity) -> Result<(), FieldError> {
    let max_mb = memory.mib().saturating_mul(MAX_HEAP_SHARE.0) / MAX_HEAP_SHARE.1;
    if u64::from(heap_mb) > max_mb { Err(FieldError::HeapTooLarge { max_mb }) } else { Ok(()) }
}

const fn max_name_len(driver: Option<DriverKind>) -> u8 {
    match driver {
        Some(DriverKind::Stackable) => stackable::MAX_NAME_LEN,
        _ => MAX_NAME_LEN,
    }
}

/// Returns the names that must be unused: the ensemble's, and the StatefulSet's if the operator
/// names it differently.
fn required_names(name: &EnsembleName, driver: Option<DriverKind>) -> Vec<EnsembleName> {
    let derived = (driver == Some(DriverKind::Stackable))
        .then(|| EnsembleName { name: stackable::stateful_set_name(&name.name), ..name.clone() });
    std::iter::once(name.clone()).chain(derived).collect()
}

/// Applies the driver's naming rules. OpenSaola pastes names into YAML unquoted, and the Stackable
/// operator requires a leading letter.
fn check_name_syntax(name: &str, driver: Option<DriverKind>) -> Result<(), FieldError> {
    if driver == Some(DriverKind::Stackable) && !name.starts_with(|c: char| c.is_ascii_lowercase())
    {
        return Err(FieldError::Label(LabelError::LetterFirst));
    }
    let is_misread = driver == Some(DriverKind::OpenSaola) && !is_yaml_string(name);
    if is_misread { Err(FieldError::NotText { value: name.to_owned() }) } else { Ok(()) }
}

/// Validates the StorageClass, unless the cluster is unknown.
///
/// Empty input selects the cluster's default class, if it has one. OpenSaola gets that class by
/// name, because an empty name doesn't select the default there.
fn check_storage_class(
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
    check_name_syntax(name, if needs_name { driver } else { None })?;
    let is_omitted = input.is_empty() && !needs_name;
    Ok((!is_omitted).then(|| name.to_owned()))
}

/// Checks that the cluster's nodes can run the new ensemble.
///
/// The error is reported on the field that rules out the most nodes. If the cluster can add nodes,
/// nothing is rejected and the plan warns instead.
fn check_placement(spec: &CreateSpec, nodes: &[Node]) -> Option<InvalidField> {
    let requirements = spec.pod_requirements();
    let fit = NodeFit::evaluate(nodes, &requirements);
    if fit.may_grow {
        return None;
    }
    if fit.fit == 0 {
        return Some(InvalidField { field: error_field(&fit), error: FieldError::NoNode { fit } });
    }
    let zones = requirements.anti_affinity.and_then(AntiAffinity::required_by_zone)?;
    let domains = fit.domain_count(zones).filter(|domains| *domains < spec.replicas())?;
    let error =
        FieldError::TooFewTopologyDomains { members: spec.replicas(), available: domains, zones };
    Some(InvalidField { field: Field::Pod(PodKey::AntiAffinity), error })
}

/// Returns the field to report the error on. That is the cluster if its nodes accept no pods at
/// all.
fn error_field(fit: &NodeFit) -> Field {
    match fit.reasons.first().map(|(reason, _)| reason) {
        Some(Unschedulable::Label { .. }) => Field::Pod(PodKey::NodeSelector),
        Some(Unschedulable::Taint { .. }) => Field::Pod(PodKey::Tolerations),
        Some(Unschedulable::Affinity) => Field::Pod(PodKey::NodeAffinity),
        Some(Unschedulable::Cpu { .. }) => Field::Cpu,
        Some(Unschedulable::Memory { .. }) => Field::Memory,
        Some(
            Unschedulable::Cordoned
            | Unschedulable::NotReady
            | Unschedulable::Volume
            | Unschedulable::AntiAffinity,
        )
        | None => Field::Cluster,
    }
}

#[cfg(test)]
mod tests;
