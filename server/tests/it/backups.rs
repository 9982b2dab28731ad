//! Tests of backups and restores.

mod archive;
mod past_znodes;
mod portable;
mod restored_files;
mod stored;
