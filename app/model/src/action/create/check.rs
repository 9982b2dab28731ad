//! Validates the create form. All errors are reported at once, each with its field.

mod names;
mod placing;

use self::{
    names::{limit, names_of, storage_class, text},
    placing::placing,
};
use super::{
    ClusterOffer, CreateFault, CreateForm, CreateOffer, CreateSpec, Field, FieldFault, VersionOffer, Volumes,
    platform::{Package, is_watched},
    stackable,
};
use crate::{
    EnsembleName,
    action::{
        pod_template::{PodChange, PodHome, PodValues},
        size::SizeFault,
    },
    ensemble::driver::{DriverKind, Layout},
    kubernetes::{node::Node, quantity::Quantity},
    name::check_label,
};

const NAMESPACE_LIMIT: u8 = 63;
/// The heap can use at most three quarters of the memory limit, because the JVM needs memory outside it.
const HEAP_SHARE: (u64, u64) = (3, 4);
/// The minimum with which a server of an empty ensemble starts and responds in time.
pub(crate) const LEAST_CPU: (&str, Quantity) = ("20m", Quantity::of_milli(20));
pub(crate) const LEAST_MEMORY: (&str, Quantity) = ("192Mi", Quantity::of_mib(192));
const LEAST_STORAGE: (&str, Quantity) = ("64Mi", Quantity::of_mib(64));
pub(crate) const LEAST_HEAP_MB: u32 = 64;

/// Validates the form against the cluster's options.
///
/// `taken_by` returns the kind and name of the object that already uses a name. `nodes` returns a cluster's nodes, if they are visible.
pub fn check(
    form: &CreateForm,
    offer: &CreateOffer,
    taken: impl Fn(&EnsembleName) -> Option<String>,
    nodes: impl Fn(&str) -> Option<Vec<Node>>,
) -> Result<(EnsembleName, CreateSpec), Vec<CreateFault>> {
    let mut faults = Faults::default();
    let cluster = faults.take(Field::Cluster, cluster(form, offer));
    let driver = faults.take(Field::Driver, driver(form, cluster));
    let name = EnsembleName::new(form.cluster.trim(), form.namespace.trim(), form.name.trim());
    faults.take(Field::Namespace, label(&name.namespace, NAMESPACE_LIMIT).and_then(|()| looked_after(&name.namespace, cluster)));
    let named = faults.take(Field::Name, label(&name.name, limit(driver)).and_then(|()| text(&name.name, driver)));
    if let Some(by) = named.and_then(|()| names_of(&name, driver).iter().find_map(&taken)) {
        faults.add(Field::Name, FieldFault::Taken { by });
    }
    let members = faults.take(Field::Members, SizeFault::check(&form.members).map_err(FieldFault::Members));
    let version = faults.take(Field::Version, version(form, offer, driver));
    let cpu = faults.take(Field::Cpu, amount(&form.cpu, LEAST_CPU));
    let memory = faults.take(Field::Memory, amount(&form.memory, LEAST_MEMORY));
    let heap_mb = faults.take(Field::HeapMb, heap(&form.heap_mb, memory.as_ref().map(|(_, memory)| *memory), driver));
    let storage = faults.take(Field::Storage, amount(&form.storage, LEAST_STORAGE));
    let storage_class = faults.take(Field::StorageClass, storage_class(form, cluster, driver));
    let volumes = faults.take(Field::Volumes, volumes(&form.volumes, driver));
    let network_policy = match form.network_policy.as_str() {
        super::REQUIRED if driver.is_some_and(|driver| driver != DriverKind::StatefulSet) => {
            Err(FieldFault::NotOffered { value: "true".into() })
        }
        super::REQUIRED => Ok(true),
        typed => yes_or_no(typed),
    };
    let network_policy = faults.take(Field::NetworkPolicy, network_policy);
    let pods = faults.pods(form, driver);
    let spec = || {
        let version = version?;
        Some(CreateSpec {
            driver: driver?,
            members: members?,
            version: version.version.clone(),
            image: version.image.clone(),
            cpu: cpu?.0,
            memory: memory?.0,
            heap_mb: heap_mb?,
            storage: storage?.0,
            storage_class: storage_class?,
            volumes: volumes?,
            pods: pods?,
            package: package(&name, driver, cluster?),
            network_policy: network_policy? && driver? == DriverKind::StatefulSet,
            takes_over: form.takes_over(),
        })
    };
    match spec() {
        Some(spec) if faults.0.is_empty() => match nodes(&name.cluster).and_then(|nodes| placing(&spec, &nodes)) {
            None => Ok((name, spec)),
            Some(fault) => Err(vec![fault]),
        },
        _ => Err(faults.0),
    }
}

/// The errors found so far, in form order.
#[derive(Default)]
struct Faults(Vec<CreateFault>);

impl Faults {
    fn add(&mut self, field: Field, fault: FieldFault) {
        self.0.push(CreateFault { field, fault });
    }

    /// Validates the pod template fields by the rules of the object that would store them.
    fn pods(&mut self, form: &CreateForm, driver: Option<DriverKind>) -> Option<Vec<PodChange>> {
        let home = PodHome::of(driver?, Layout::Menagerie)?;
        let checked = form.pods().changes(home, &PodValues::new(), &[]);
        checked.map_err(|faults| self.0.extend(faults)).ok()
    }

    fn take<T>(&mut self, field: Field, checked: Result<T, FieldFault>) -> Option<T> {
        checked.map_err(|fault| self.add(field, fault)).ok()
    }
}

/// Trims the input. Fails if nothing remains.
fn typed(text: &str) -> Result<&str, FieldFault> {
    match text.trim() {
        "" => Err(FieldFault::Missing),
        text => Ok(text),
    }
}

fn not_offered(value: &str) -> FieldFault {
    FieldFault::NotOffered { value: value.to_owned() }
}

fn cluster<'a>(form: &CreateForm, offer: &'a CreateOffer) -> Result<&'a ClusterOffer, FieldFault> {
    let name = typed(&form.cluster)?;
    offer.clusters.iter().find(|cluster| cluster.name == name).ok_or_else(|| not_offered(name))
}

fn label(text: &str, limit: u8) -> Result<(), FieldFault> {
    check_label(typed(text)?, limit).map_err(FieldFault::Label)
}

fn yes_or_no(text: &str) -> Result<bool, FieldFault> {
    match typed(text)? {
        "yes" => Ok(true),
        "no" => Ok(false),
        word => Err(not_offered(word)),
    }
}

/// Accepts a driver that can create ensembles and whose resource types the cluster serves.
fn driver(form: &CreateForm, cluster: Option<&ClusterOffer>) -> Result<DriverKind, FieldFault> {
    let word = typed(&form.driver)?;
    let driver = DriverKind::MADE.into_iter().find(|driver| driver.key() == word).ok_or_else(|| not_offered(word))?;
    let Some(cluster) = cluster else { return Ok(driver) };
    match cluster.package {
        Err(lacks) if driver == DriverKind::OpenSaola => Err(FieldFault::Platform { lacks }),
        _ if !cluster.drivers.contains(&driver) => Err(FieldFault::NoOperator { driver }),
        _ => Ok(driver),
    }
}

/// Rejects a namespace that Menagerie doesn't watch, because the new ensemble would be invisible.
fn looked_after(namespace: &str, cluster: Option<&ClusterOffer>) -> Result<(), FieldFault> {
    match cluster.and_then(|cluster| cluster.only_namespace.as_ref()) {
        Some(only) if only != namespace => Err(FieldFault::OtherNamespace { only: only.clone() }),
        _ => Ok(()),
    }
}

/// Returns the OpenSaola package and its operator, preferring an operator that watches the namespace.
fn package(name: &EnsembleName, driver: Option<DriverKind>, cluster: &ClusterOffer) -> Option<Package> {
    let package = cluster.package.clone().ok().filter(|_| driver == Some(DriverKind::OpenSaola))?;
    let acting = cluster.operators.iter().find(|operator| is_watched(&operator.watches, &name.namespace));
    Some(Package { operator: acting.map_or(package.operator, |acting| acting.baseline.clone()), ..package })
}

/// Finds the offered version. Accepts any driver's version if the driver is unknown.
fn version<'a>(form: &CreateForm, offer: &'a CreateOffer, driver: Option<DriverKind>) -> Result<&'a VersionOffer, FieldFault> {
    let version = typed(&form.version)?;
    let fits = |offered: &&VersionOffer| offered.version == version && driver.is_none_or(|driver| driver == offered.driver);
    offer.versions.iter().find(fits).ok_or_else(|| not_offered(version))
}

/// Accepts a volume policy that the driver supports, or any policy if the driver is unknown.
fn volumes(text: &str, driver: Option<DriverKind>) -> Result<Volumes, FieldFault> {
    let word = typed(text)?;
    let fits = |volumes: &Volumes| driver.is_none_or(|driver| Volumes::offered(driver).contains(volumes));
    Volumes::from_key(word).filter(fits).ok_or_else(|| not_offered(word))
}

fn amount(text: &str, (least, at_least): (&str, Quantity)) -> Result<(String, Quantity), FieldFault> {
    let text = typed(text)?;
    let quantity = Quantity::parse(text).ok_or_else(|| FieldFault::NotAQuantity { value: text.to_owned() })?;
    if quantity < at_least { Err(FieldFault::TooSmall { least: least.to_owned() }) } else { Ok((text.to_owned(), quantity)) }
}

/// Validates the heap, and compares it with the memory limit if that is valid.
///
/// Ignores the input for Stackable, whose operator always derives the heap from the memory.
fn heap(text: &str, memory: Option<Quantity>, driver: Option<DriverKind>) -> Result<u32, FieldFault> {
    if let (Some(DriverKind::Stackable), Some(memory)) = (driver, memory) {
        return Ok(stackable::heap_mb(memory));
    }
    let text = typed(text)?;
    let heap_mb: u32 = text.parse().map_err(|_| FieldFault::NotANumber { value: text.to_owned() })?;
    if heap_mb < LEAST_HEAP_MB {
        return Err(FieldFault::TooSmall { least: LEAST_HEAP_MB.to_string() });
    }
    memory.map_or(Ok(()), |memory| heap_fits(heap_mb, memory)).map(|()| heap_mb)
}

/// Checks that the heap leaves enough of the memory limit free.
pub(crate) fn heap_fits(heap_mb: u32, memory: Quantity) -> Result<(), FieldFault> {
    let most_mb = memory.mib().saturating_mul(HEAP_SHARE.0) / HEAP_SHARE.1;
    if u64::from(heap_mb) > most_mb { Err(FieldFault::HeapTooLarge { most_mb }) } else { Ok(()) }
}

#[cfg(test)]
mod tests;
