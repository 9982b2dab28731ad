//! Turns an exact backup, and the log segments that follow it, into a `version-2` folder.

use std::{
    fs::{self, File, OpenOptions},
    io::{self, Write},
    path::{Path, PathBuf},
};

use clap::Args;
use menagerie_backup::{
    Error, Keys, Manifest, Open, Point, Summary, Until, read_manifest, read_surroundings,
};
use menagerie_core::{clock::Clock, typed_time::TypedTime};
use menagerie_model::{Timestamp, Zxid};

use crate::{Failure, losses, run::print, zone};

const FOLDER: &str = "version-2";

/// Arguments of `backups unpack`.
#[derive(Args, Debug)]
pub struct UnpackArgs {
    /// The backup's file.
    file: PathBuf,
    /// The folder in which `version-2` is created.
    to: PathBuf,
    /// The folder with the shipped log segments. Those that follow the backup are added.
    #[arg(long, value_name = "FOLDER")]
    logs: Option<PathBuf>,
    /// Stop before this time, or after this zxid, such as 0x300001a2f.
    #[arg(long, value_name = "TIME|ZXID", requires = "logs")]
    until: Option<String>,
    /// The file of `backup.exact.key_file`, if the backup is encrypted.
    #[arg(long, value_name = "FILE")]
    key_file: Option<PathBuf>,
    /// End all sessions in this new epoch, as a restore does. It must be above every epoch that the
    /// ensemble has had.
    #[arg(
        long,
        value_name = "NUMBER",
        value_parser = clap::value_parser!(u32).range(1..=i64::from(i32::MAX))
    )]
    epoch: Option<u32>,
    /// Keep the backup's epoch and sessions, to look at the data on a server that no client uses.
    #[arg(long, conflicts_with = "epoch")]
    keep_epoch: bool,
    /// Confirm that the result may lack writes or ACLs. Without it, the command names them and
    /// writes nothing.
    #[arg(long)]
    accept_losses: bool,
}

pub(crate) fn parse_until(text: &str) -> Result<Until, Failure> {
    if let Some(zxid) = Zxid::parse_hex(text) {
        return Ok(Until::Zxid(zxid));
    }
    zone::note_if_assumed(text);
    let time = TypedTime::parse(text).ok_or_else(|| {
        Failure::Usage("--until must be a time like 2027-01-01T09:13:58Z, or a zxid".into())
    })?;
    Ok(Until::Time(time.at.into()))
}

pub fn run(args: &UnpackArgs) -> Result<(), Failure> {
    unpack(args).and_then(|report| print(&report))
}

fn unpack(args: &UnpackArgs) -> Result<String, Failure> {
    if args.epoch.is_none() && !args.keep_epoch {
        return Err(Failure::Usage(
            "servers that go on in the backup's epoch would use zxids twice, and bring ended \
             sessions back. Give --epoch, 100 above the highest acceptedEpoch on the ensemble's \
             volumes. To only look at the data, give --keep-epoch"
                .into(),
        ));
    }
    let until = args.until.as_deref().map_or(Ok(Until::End), parse_until)?;
    let target = args.to.join(FOLDER);
    if target.exists() {
        return Err(Failure::Usage(format!("{} exists already", target.display())));
    }
    let keys = args.key_file.as_deref().map(read_keys).transpose()?.unwrap_or_default();
    let backup = manifest_of(&args.file, &keys)?;
    let segments = args
        .logs
        .as_deref()
        .map(|folder| find_segments(folder, &backup, &keys))
        .transpose()?
        .unwrap_or_default();
    let shipped_at = segments.last().map_or(backup.taken_at, |(at, _)| *at);
    // A gap after the first segment that was shipped after the time needn't stop it.
    let covering = segments
        .iter()
        .position(|(shipped_at, _)| matches!(until, Until::Time(until) if until <= *shipped_at));
    let segments = segments.into_iter().map(|(_, path)| open(path)).collect();
    let mut point = Point {
        backup: open(args.file.clone()),
        segments,
        until,
        keys,
        origin: None,
        appended: None,
    };
    let mut survey = point.survey();
    let mut gap = None;
    if let (Err(Error::Gap { after, .. }), Some(covering)) = (&survey, covering) {
        gap = Some(*after);
        point.segments.truncate(covering + 1);
        survey = point.survey();
    }
    let survey = survey.map_err(|error| to_failure(&args.file, &error))?;
    let summary = survey.summary.clone();
    if args.epoch.is_some_and(|epoch| epoch <= summary.zxid.epoch()) {
        return Err(Failure::Usage(format!(
            "--epoch must be above {}, the epoch of the backup",
            summary.zxid.epoch()
        )));
    }
    let warnings =
        losses::confirm(&list_losses(&point, &summary, shipped_at, gap), args.accept_losses)?;
    let closing = args.epoch.map(|epoch| survey.close_sessions(epoch, Clock.now()));

    // The folder gets its name last, so that no server starts from a part of it.
    let unfinished = args.to.join(format!("{FOLDER}.unfinished"));
    let written = fs::create_dir_all(&args.to)
        .and_then(|()| fs::create_dir(&unfinished))
        .map_err(Error::from)
        .and_then(|()| {
            point.unpack(survey, closing, &mut |_, name, bytes| {
                OpenOptions::new()
                    .create(true)
                    .append(true)
                    .open(unfinished.join(name))?
                    .write_all(bytes)
            })?;
            Ok(fs::rename(&unfinished, &target)?)
        });
    written.map_err(|error| {
        Failure::Failed(format!("could not write {}: {error}", unfinished.display()))
    })?;

    let time = summary.at.map(|at| format!(" of {}", at.rfc3339())).unwrap_or_default();
    let mut lines = vec![format!(
        "{} has {} znodes of {}, up to zxid {}{time}",
        target.display(),
        summary.znodes,
        backup.ensemble,
        summary.zxid
    )];
    lines.extend(losses::describe_digest(summary.matches_digest));
    lines.extend(warnings);
    lines.extend(summary.contents.has_ttl.then(|| {
        "The server needs extendedTypesEnabled=true, or it deletes the TTL znodes".into()
    }));
    lines.push(match args.epoch {
        Some(epoch) => format!(
            "All sessions end in epoch {epoch}. Name the server list zoo.cfg.dynamic.{:x}",
            u64::from(epoch) << 32
        ),
        None => "The backup's sessions and epoch stay".into(),
    });
    Ok(lines.join("\n"))
}

/// Lists how the result may differ from the tree at the requested point. `shipped_at` is the time
/// of the newest file.
fn list_losses(
    point: &Point<'_>,
    summary: &Summary,
    shipped_at: Timestamp,
    gap: Option<Zxid>,
) -> Vec<String> {
    let mut losses = Vec::new();
    if summary.matches_digest == Some(false) {
        losses.push(losses::DIGEST_DIFFERS.into());
    }
    if matches!(point.until, Until::Time(until) if until > shipped_at) {
        losses.push(format!(
            "the newest file is of {}, so later writes may be missing",
            shipped_at.rfc3339()
        ));
    }
    losses.extend(check_clock(point));
    losses.extend(gap.map(|after| {
        format!(
            "the logs have a gap after {after}. If the member lagged, earlier writes may be in it"
        )
    }));
    if summary.unknown_acls > 0 {
        losses.push(format!(
            "the files have no ACL for {} znodes, which then permit nothing",
            summary.unknown_acls
        ));
    }
    losses
}

/// Checks whether writes that follow the cut have times before it.
fn check_clock(point: &Point<'_>) -> Option<String> {
    if !matches!(point.until, Until::Time(_)) {
        return None;
    }
    match read_surroundings(&point.segments, &point.keys, point.until) {
        Ok(surroundings) if surroundings.has_earlier_times => Some(
            "the leader's clock went back, so some writes with earlier times are left out. \
             Give --until a zxid"
                .into(),
        ),
        Ok(_) => None,
        Err(error) => {
            Some(format!("could not check whether the leader's clock went back: {error}"))
        }
    }
}

pub(super) fn read_keys(file: &Path) -> Result<Keys, Failure> {
    let text = fs::read_to_string(file)
        .map_err(|error| Failure::Usage(format!("could not read {}: {error}", file.display())))?;
    Keys::parse(&text).map_err(|problem| Failure::Usage(format!("--key-file {problem}")))
}

fn manifest_of(file: &Path, keys: &Keys) -> Result<Manifest, Failure> {
    File::open(file)
        .map_err(Error::from)
        .and_then(|source| read_manifest(source, keys))
        .map_err(|error| to_failure(file, &error))
}

/// Returns the segments of the backup's ensemble that were shipped after it, oldest first.
fn find_segments(
    folder: &Path,
    backup: &Manifest,
    keys: &Keys,
) -> Result<Vec<(Timestamp, PathBuf)>, Failure> {
    let entries = fs::read_dir(folder)
        .and_then(Iterator::collect::<io::Result<Vec<_>>>)
        .map_err(|error| to_failure(folder, &error.into()))?;
    let mut segments = Vec::new();
    for path in entries.into_iter().map(|entry| entry.path()) {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        // macOS adds `._NAME` on other file systems.
        if name.starts_with('.') || !(name.ends_with(".tar.gz") || name.ends_with(".tar.gz.enc")) {
            continue;
        }
        let manifest = manifest_of(&path, keys)?;
        if !manifest.has_snapshot && manifest.ensemble_uid == backup.ensemble_uid {
            segments.push((manifest.taken_at, path));
        }
    }
    segments.sort();
    // One that began before the backup may end after it.
    let first = segments.iter().rposition(|(at, _)| *at < backup.taken_at);
    Ok(segments.split_off(first.unwrap_or(0)))
}

fn open(path: PathBuf) -> Open<'static> {
    Box::new(move || Ok(Box::new(File::open(&path)?)))
}

fn to_failure(file: &Path, error: &Error) -> Failure {
    let advice = match error {
        Error::UnknownKey => ". Name its key with --key-file".to_owned(),
        Error::Gap { after, .. } => {
            format!(". Stop there with --until {after}, or use a later backup")
        }
        Error::TooEarly(_) => ". Use an earlier backup".to_owned(),
        _ => String::new(),
    };
    Failure::Usage(format!("could not read {}: {error}{advice}", file.display()))
}
