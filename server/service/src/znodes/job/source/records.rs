//! Imports the records of an upload or of a request.

use std::collections::BTreeSet;

use async_trait::async_trait;
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    form_field::{Field, FieldError},
    znodes::{
        ZnodePath,
        change::{ImportFileError, ZnodeBlocker, ZnodeInputError},
    },
};
use menagerie_store::PartKind;
use menagerie_view::znodes::change::action::ZnodeAction;
use uuid::Uuid;

use super::{Read, Reading, Source};
use crate::znodes::{
    Record, ZnodeService,
    change::{blocked, is_forbidden},
    invalid,
    job::{
        ImportChoices, Records, Upload,
        change::Batch,
        spool::Underway,
        upload::expired,
        write_planner::{Existing, WritePlanner},
    },
    substitute_hidden_digests,
};

pub struct Import<'a> {
    records: RecordReader<'a>,
    planner: WritePlanner,
}

/// Yields the records as they are to be written.
pub struct RecordReader<'a> {
    service: &'a ZnodeService,
    cx: &'a RequestContext,
    name: &'a EnsembleName,
    records: &'a Records,
    choices: &'a ImportChoices,
    /// The paths that the user has selected, unless all records are wanted.
    selected: Option<BTreeSet<&'a str>>,
    first: Option<ZnodePath>,
    next_part: u32,
    parts: u32,
    /// The next part, which is decoded while the one before is compared.
    upcoming: Option<Underway<Vec<Record>>>,
    is_in_walk_order: bool,
    pub count: u64,
}

impl<'a> RecordReader<'a> {
    pub async fn open(
        service: &'a ZnodeService,
        cx: &'a RequestContext,
        name: &'a EnsembleName,
        records: &'a Records,
        choices: &'a ImportChoices,
    ) -> Result<Self> {
        let (parts, count, is_in_walk_order) = match records {
            Records::InMemory(records) => (1, records.len() as u64, false),
            Records::Uploaded(id) => {
                let upload =
                    Upload::from_spool(service.store.find_spool(*id).await?.ok_or_else(expired)?)?;
                (upload.parts, upload.znodes, upload.is_in_walk_order)
            }
        };
        let selected =
            choices.only.as_ref().map(|only| only.iter().map(ZnodePath::as_str).collect());
        Ok(Self {
            service,
            cx,
            name,
            records,
            choices,
            selected,
            first: None,
            next_part: 0,
            parts,
            upcoming: None,
            is_in_walk_order,
            count,
        })
    }

    pub async fn next(&mut self) -> Result<Option<Vec<Record>>> {
        if self.next_part == self.parts {
            return Ok(None);
        }
        let mut records = match self.records {
            Records::InMemory(records) => records.to_vec(),
            Records::Uploaded(id) => self.read_part(*id).await?,
        };
        self.next_part += 1;
        if let Some(to) = &self.choices.to {
            for record in &mut records {
                let first = self.first.get_or_insert_with(|| record.path.clone());
                record.path = record.path.rebase(first, to).ok_or_else(|| outside(&record.path))?;
            }
        }
        if let Some(selected) = &self.selected {
            records.retain_mut(|record| {
                let is_selected = selected.contains(record.path.as_str());
                record.keeps_data |= !is_selected;
                is_selected || has_descendant(&record.path, selected)
            });
        }
        if let Some(record) =
            records.iter().find(|record| is_forbidden(ZnodeAction::Write, &record.path))
        {
            return Err(blocked(&record.path, ZnodeBlocker::Reserved));
        }
        // A comparison tells something about a znode, so even one that stays needs the right.
        let rights = self.cx.rights();
        for record in &records {
            if !rights.may_at(Verb::ZnodeWrite, self.name, &record.path) {
                self.cx.authorize_at(Verb::ZnodeWrite, self.name, &record.path)?;
            }
        }
        substitute_hidden_digests(&mut records, &self.choices.substitute)?;
        Ok(Some(records))
    }

    async fn read_part(&mut self, upload: Uuid) -> Result<Vec<Record>> {
        let (service, number) = (self.service, self.next_part);
        let records = match self.upcoming.take() {
            Some(upcoming) => upcoming.await?,
            None => service.read_part(upload, PartKind::Records, number).await?,
        };
        if number + 1 < self.parts {
            self.upcoming = Some(service.fetch_part(upload, PartKind::Records, number + 1).await?);
        }
        Ok(records)
    }
}

impl<'a> Import<'a> {
    pub fn new(records: RecordReader<'a>) -> Self {
        let existing = if records.choices.replace { Existing::Replace } else { Existing::Keep };
        let planner = if records.is_in_walk_order {
            WritePlanner::new(existing)
        } else {
            WritePlanner::for_any_order(existing)
        };
        Self { records, planner }
    }
}

#[async_trait]
impl Source for Import<'_> {
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>> {
        if self.planner.needs_records() {
            let Some(records) = self.records.next().await? else {
                self.planner.finish(&mut reading.totals)?;
                return Ok(None);
            };
            self.planner.add(records);
        }
        self.planner.next(&reading.session, &mut reading.totals).await.map(Some)
    }
}

fn has_descendant(parent: &ZnodePath, paths: &BTreeSet<&str>) -> bool {
    let prefix = format!("{}/", parent.as_str().trim_end_matches('/'));
    paths.range(prefix.as_str()..).next().is_some_and(|path| path.starts_with(&prefix))
}

fn outside(path: &ZnodePath) -> Error {
    let error = ImportFileError::Outside { path: path.as_str().chars().take(100).collect() };
    invalid((Field::Data, FieldError::Znode(ZnodeInputError::File(error))))
}
