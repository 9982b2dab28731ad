-- With a key, portable backups are encrypted. The row says so, and not the file, so that a plain file can't be put in its place.

alter table backup add column is_encrypted boolean not null default false;
