//! Decrypts a file of the backup store.

use std::{
    fs::{self, File},
    io,
    path::PathBuf,
};

use clap::Args;
use menagerie_backup::{Error, Keys, decrypt};

use super::unpack::read_keys;
use crate::{Failure, run::print};

/// Arguments of `backups decrypt`.
#[derive(Args, Debug)]
pub struct DecryptArgs {
    /// The encrypted file, whose name ends in `.enc`.
    file: PathBuf,
    /// The file to create.
    to: PathBuf,
    /// The file of `backup.exact.key_file`.
    #[arg(long, value_name = "FILE")]
    key_file: PathBuf,
}

pub fn run(args: &DecryptArgs) -> Result<(), Failure> {
    if args.to.exists() {
        return Err(Failure::Usage(format!("{} exists already", args.to.display())));
    }
    let keys = read_keys(&args.key_file)?;
    write_plain(args, &keys).map_err(|error| {
        Failure::Failed(format!("could not decrypt {}: {error}", args.file.display()))
    })?;
    print(&format!("Wrote {}", args.to.display()))
}

/// The file gets its name last, so that no part of it is taken for the whole.
fn write_plain(args: &DecryptArgs, keys: &Keys) -> Result<(), Error> {
    let (mut plain, is_encrypted) = decrypt(File::open(&args.file)?, keys)?;
    if !is_encrypted {
        return Err(io::Error::other("it isn't encrypted").into());
    }
    let mut unfinished = args.to.clone().into_os_string();
    unfinished.push(".unfinished");
    if let Err(error) = io::copy(&mut plain, &mut File::create(&unfinished)?) {
        fs::remove_file(&unfinished)?;
        return Err(error.into());
    }
    Ok(fs::rename(&unfinished, &args.to)?)
}
