//! Reads the znodes that records are to become, and plans the writes that are needed. Imports,
//! copies, moves and portable restores all go through it.

use std::{
    collections::{HashMap, HashSet},
    mem,
    sync::Arc,
};

use menagerie_core::error::Error;
use menagerie_model::{
    error::AppError,
    znodes::{
        Acl, PathError, Stat, ZnodePath,
        change::{MAX_COUNTER_STEPS, ZnodeBlocker, ZnodeMode},
        versions::replicas_beside,
    },
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, ReadOutcome, Write},
};

use super::{
    change::{BATCH_BYTES, BATCH_ZNODES, Batch, Change, Condition, checksum},
    known::{Known, KnownZnodes},
    source::Read,
    totals::Totals,
};
use crate::znodes::{
    Record, ZnodeAccessError, acl_bytes,
    change::require_unmasked,
    comparer::{self, Present},
    is_client_znode, versions,
};

/// The existing znodes that are read at once.
const READ_AHEAD: usize = 256;

/// What happens to a znode that exists.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Existing {
    Refuse,
    Keep,
    Replace,
}

/// A znode as a record meets it.
enum Counterpart {
    Missing,
    Same {
        missing_steps: u32,
    },
    /// Its data is kept only if the record replaces it, and the batch has room.
    Different {
        stat: Stat,
        data: Option<Option<Vec<u8>>>,
        missing_steps: u32,
    },
}

struct TableVersions {
    /// The version that the job's write leaves, which can't be lowered.
    written: i32,
    /// The highest one that its record or its replicas expect.
    expected: Option<i32>,
}

pub struct WritePlanner {
    existing: Existing,
    /// Records that wait, the next one last.
    queue: Vec<Record>,
    /// The znodes of the next of them.
    read: HashMap<ZnodePath, Counterpart>,
    known: KnownZnodes,
    /// Most znodes share it with the one before.
    last_acl: Arc<[Acl]>,
    /// The counters that are too high unless enough children follow, with the steps that they lack.
    high_counters: HashMap<ZnodePath, u32>,
    /// The metadata of ClickHouse tables that this job writes.
    written_tables: HashMap<ZnodePath, TableVersions>,
}

impl WritePlanner {
    /// Takes records in the order of a walk.
    pub fn new(existing: Existing) -> Self {
        Self {
            existing,
            queue: Vec::new(),
            read: HashMap::new(),
            known: KnownZnodes::new(),
            last_acl: Arc::default(),
            high_counters: HashMap::new(),
            written_tables: HashMap::new(),
        }
    }

    /// Takes records in any order that has parents before their children.
    pub fn for_any_order(existing: Existing) -> Self {
        Self { known: KnownZnodes::for_any_order(), ..Self::new(existing) }
    }

    pub const fn needs_records(&self) -> bool {
        self.queue.is_empty()
    }

    /// Takes the next records, parents first, once it needs them.
    pub fn add(&mut self, mut records: Vec<Record>) {
        records.reverse();
        self.queue = records;
    }

    /// Notes the counters that have stayed too high, after the last record. Fails if a table would
    /// pass the version that its replicas expect.
    pub fn finish(&mut self, totals: &mut Totals) -> Read<()> {
        let behind = self.high_counters.drain().filter(|(_, steps)| *steps > MAX_COUNTER_STEPS);
        let mut parents: Vec<ZnodePath> = behind.map(|(parent, _)| parent).collect();
        parents.sort();
        parents.into_iter().for_each(|parent| totals.add_counter_behind(parent));
        for (table, TableVersions { written, expected }) in self.written_tables.drain() {
            if let Some(version) = expected
                && version < written
            {
                return Err(ZnodeAccessError::blocked(
                    &table,
                    ZnodeBlocker::LosesVersion { version },
                ));
            }
        }
        Ok(())
    }

    /// Plans the writes for some of the records that wait.
    pub async fn next(&mut self, session: &Session, totals: &mut Totals) -> Read<Batch> {
        let mut batch = Batch::default();
        let mut expected_versions = Vec::new();
        let mut bytes = 0;
        while batch.changes.len() < BATCH_ZNODES && bytes < BATCH_BYTES {
            let Some(path) = self.queue.last().map(|record| &record.path) else { break };
            if !self.read.contains_key(path) && !self.is_new(path)? {
                self.read = self.read_ahead(session).await?;
            }
            let Some(record) = self.queue.pop() else { break };
            totals.read += 1;
            let expected = versions::expected_by(&record);
            let counterpart = self.read.remove(&record.path).unwrap_or(Counterpart::Missing);
            let is_different = matches!(counterpart, Counterpart::Different { .. });
            let is_kept = is_different && self.existing != Existing::Replace;
            let expected = expected.filter(|_| !is_kept);
            expected_versions.extend(expected.map(|expected| (expected, is_different)));
            let earlier = batch.changes.len();
            self.plan(session, record, counterpart, &mut batch, totals).await?;
            bytes += batch.changes[earlier..].iter().map(Change::bytes).sum::<usize>();
        }
        for ((table, version), is_replaced) in expected_versions {
            if is_replaced {
                self.check_table_not_ahead(session, &table, version).await?;
            }
            self.raise_table(session, table, version, &mut batch, totals).await?;
        }
        Ok(batch)
    }

    /// Returns whether the job creates the znode or its parent, so that there is nothing to read.
    fn is_new(&self, path: &ZnodePath) -> Read<bool> {
        for znode in path.parent().iter().chain([path]) {
            if let Some(Known::Planned { .. }) = self.known.get(znode)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Reads the znodes of the next records.
    async fn read_ahead(&self, session: &Session) -> Read<HashMap<ZnodePath, Counterpart>> {
        // A repeated path is read again when its turn comes.
        let mut seen = HashSet::new();
        let next = self.queue.iter().rev().take(READ_AHEAD);
        let records: Vec<&Record> = next.filter(|record| seen.insert(&record.path)).collect();
        let paths: Vec<ZnodePath> = records.iter().map(|record| record.path.clone()).collect();
        let mut room = if self.existing == Existing::Replace { BATCH_BYTES } else { 0 };
        let classify = |index: usize, outcome| {
            let record: &Record = records[index];
            Ok(match outcome {
                ReadOutcome::Data(data, stat) => {
                    let present = Present::without_acl(data.as_deref(), &stat);
                    let mismatch = comparer::compare(&record.as_wanted(), &present);
                    let missing_steps = mismatch.missing_steps;
                    if mismatch.needs_data_write() {
                        let left = room.checked_sub(data.as_ref().map_or(0, Vec::len));
                        room = left.unwrap_or(0);
                        let data = left.map(|_| data);
                        Some(Counterpart::Different { stat, data, missing_steps })
                    } else {
                        Some(Counterpart::Same { missing_steps })
                    }
                }
                ReadOutcome::NotFound | ReadOutcome::Children(_) => Some(Counterpart::Missing),
                ReadOutcome::Denied => None,
            })
        };
        session.pause_if_busy().await?;
        let states = session.read_each(&paths, classify).await?;
        let mut read = HashMap::new();
        for (path, counterpart) in paths.into_iter().zip(states) {
            match counterpart {
                Some(counterpart) => drop(read.insert(path, counterpart)),
                None if self.existing == Existing::Refuse => {
                    return Err(ZnodeAccessError::blocked(&path, ZnodeBlocker::Exists));
                }
                None => return Err(ZnodeAccessError::Denied(path)),
            }
        }
        Ok(read)
    }

    async fn plan(
        &mut self,
        session: &Session,
        record: Record,
        counterpart: Counterpart,
        batch: &mut Batch,
        totals: &mut Totals,
    ) -> Read<()> {
        if let Some(Known::Planned { checksum: planned, .. }) = self.known.get(&record.path)? {
            match planned {
                _ if record.keeps_data => totals.same += 1,
                Some(planned) if planned == checksum(record.data.as_deref()) => totals.same += 1,
                Some(_) => totals.add_conflict(record.path),
                // Its child came first, and the record's ACL would be lost.
                None => {
                    return Err(ZnodeAccessError::blocked(
                        &record.path,
                        ZnodeBlocker::ParentAfterChild,
                    ));
                }
            }
            return Ok(());
        }
        let missing_steps = match &counterpart {
            Counterpart::Missing => return self.create(session, record, batch, totals).await,
            _ if self.existing == Existing::Refuse => {
                return Err(ZnodeAccessError::blocked(&record.path, ZnodeBlocker::Exists));
            }
            Counterpart::Same { missing_steps } | Counterpart::Different { missing_steps, .. } => {
                *missing_steps
            }
        };
        self.known.insert(&record.path, Known::Exists).await?;
        let Counterpart::Different { stat, data, .. } = counterpart else {
            totals.same += 1;
            self.raise_counter(&record, missing_steps, batch, totals);
            return Ok(());
        };
        totals.add_difference(
            &record.path,
            record.bytes().len(),
            Some(stat.data_length.unsigned_abs() as usize),
        );
        // A client or an operator relies on these. Changing one takes its typed name.
        if stat.is_ephemeral() || !is_client_znode(&record.path) {
            totals.add_conflict(record.path);
            return Ok(());
        }
        self.raise_counter(&record, missing_steps, batch, totals);
        if self.existing == Existing::Keep {
            totals.add_conflict(record.path);
            return Ok(());
        }
        let (before, stat) = match data {
            Some(data) => (data, stat),
            None => session.data_and_stat(&record.path).await?,
        };
        self.note_table(&record.path, stat.version.saturating_add(1), record.version);
        totals.add_first(&record.path);
        batch.changes.push(Change::set(record.path, record.data, record.version, before, &stat));
        Ok(())
    }

    async fn create(
        &mut self,
        session: &Session,
        record: Record,
        batch: &mut Batch,
        totals: &mut Totals,
    ) -> Read<()> {
        let Record { path, data, acl, sequence, version: final_version, .. } = record;
        let acl = require_unmasked(&path, acl)?;
        if let Some(steps) = path.parent().and_then(|parent| self.high_counters.get_mut(&parent)) {
            *steps = steps.saturating_sub(1);
        }
        self.create_parents(session, &path, batch).await?;
        totals.add_first(&path);
        totals.add_difference(&path, data.as_ref().map_or(0, Vec::len), None);
        self.note_counter(&path, sequence, totals);
        self.note_table(&path, 0, final_version);
        if *self.last_acl != *acl {
            self.known.add_bytes(acl_bytes(&acl));
            self.last_acl = acl.as_slice().into();
        }
        let planned = Known::Planned {
            acl: self.last_acl.clone(),
            checksum: Some(checksum(data.as_deref())),
        };
        self.known.insert(&path, planned).await?;
        let sequence = (sequence > 0).then_some(sequence);
        let write = Write::Create {
            path,
            data,
            acl,
            mode: ZnodeMode::Persistent,
            ttl_s: None,
            sequence,
            final_version,
        };
        let condition = (self.existing != Existing::Refuse).then_some(Condition::IfMissing);
        batch.changes.push(Change::create(write, condition));
        Ok(())
    }

    /// Plans the ancestors that are missing. They get the ACL of the nearest one that isn't.
    async fn create_parents(
        &mut self,
        session: &Session,
        path: &ZnodePath,
        batch: &mut Batch,
    ) -> Read<()> {
        let Some(parent) = path.parent() else { return Ok(()) };
        if self.known.get(&parent)?.is_some() {
            return Ok(());
        }
        let mut missing = Vec::new();
        let mut ancestor = parent;
        let acl: Arc<[Acl]> = loop {
            if let Some(Known::Planned { acl, .. }) = self.known.get(&ancestor)? {
                break acl;
            }
            match session.acl(&ancestor).await {
                Err(ReadError::NoNode) if let Some(above) = ancestor.parent() => {
                    missing.push(mem::replace(&mut ancestor, above));
                    if !path.can_hold_ancestors(missing.len()) {
                        return Err(too_many_missing_parents(path).into());
                    }
                }
                // Creating a child takes no right to read its parent.
                Ok(_) | Err(ReadError::NoAuth) if missing.is_empty() => {
                    self.known.insert(&ancestor, Known::Exists).await?;
                    return Ok(());
                }
                Err(ReadError::NoAuth) => return Err(ZnodeAccessError::Denied(ancestor)),
                acl => break require_unmasked(&ancestor, acl?)?.into(),
            }
        };
        self.known.add_bytes(acl_bytes(&acl));
        for parent in missing.into_iter().rev() {
            self.known.insert(&parent, Known::Planned { acl: acl.clone(), checksum: None }).await?;
            let write = Write::create(parent, Some(Vec::new()), acl.to_vec());
            batch.changes.push(Change::create(write, Some(Condition::MissingParent)));
        }
        Ok(())
    }

    fn raise_counter(
        &mut self,
        record: &Record,
        steps: u32,
        batch: &mut Batch,
        totals: &mut Totals,
    ) {
        if steps > 0 {
            self.note_counter(&record.path, steps, totals);
            batch.counters.extend(record.counter());
        }
    }

    fn note_counter(&mut self, parent: &ZnodePath, steps: u32, totals: &mut Totals) {
        totals.counter_gap += u64::from(steps);
        if steps > MAX_COUNTER_STEPS {
            self.high_counters.insert(parent.clone(), steps);
        }
    }

    fn note_table(&mut self, path: &ZnodePath, written: i32, expected: Option<i32>) {
        if replicas_beside(path).is_some() {
            self.written_tables.insert(path.clone(), TableVersions { written, expected });
        }
    }

    /// Fails if a replica would be set back behind a ClickHouse table that stays as it is.
    async fn check_table_not_ahead(
        &self,
        session: &Session,
        path: &ZnodePath,
        version: i32,
    ) -> Read<()> {
        if self.written_tables.contains_key(path) {
            return Ok(());
        }
        match session.stat(path).await {
            Ok(stat) if stat.version > version => {
                Err(ZnodeAccessError::blocked(path, ZnodeBlocker::LosesVersion { version }))
            }
            Ok(_) | Err(ReadError::NoNode) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    /// Gives a ClickHouse table the version that an imported replica expects.
    async fn raise_table(
        &mut self,
        session: &Session,
        path: ZnodePath,
        version: i32,
        batch: &mut Batch,
        totals: &mut Totals,
    ) -> Read<()> {
        if let Some(table) = self.written_tables.get_mut(&path) {
            table.expected = table.expected.max(Some(version));
            if version > table.written {
                batch.versions.push((path, version));
            }
            return Ok(());
        }
        if version == 0 || totals.first_conflicts.contains(&path) {
            return Ok(());
        }
        let (data, stat) = match session.data_and_stat(&path).await {
            Err(ReadError::NoNode) => return Ok(()),
            read => read?,
        };
        if stat.version >= version {
            return Ok(());
        }
        // An import leaves version 0. A table with another one may be in use, as may one whose
        // replicas agree with it.
        let may_be_in_use =
            stat.version > 0 || versions::read_expected(session, &path).await? == Some(0);
        if may_be_in_use && self.existing != Existing::Replace {
            totals.add_conflict(path);
            return Ok(());
        }
        self.note_table(&path, stat.version + 1, Some(version));
        totals.raised_tables += 1;
        batch.changes.push(Change::set(path, data.clone(), Some(version), data, &stat));
        Ok(())
    }
}

fn too_many_missing_parents(path: &ZnodePath) -> Error {
    let path = path.as_str().chars().take(1024).collect();
    Error::new(
        AppError::BadPath { path, error: PathError::TooLongForItsDepth },
        "could not plan the missing parents of a znode",
    )
}
