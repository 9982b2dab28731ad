//! Tests of backups and restores.

mod archive;
mod encrypted;
mod every_kind;
mod exports;
mod fixture;
mod past_znodes;
mod portable;
mod restore_target;
mod restored_files;
mod retries;
mod stored;
