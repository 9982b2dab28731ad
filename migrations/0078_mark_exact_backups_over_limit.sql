-- An exact backup that exceeded a limit is tried again later than one that failed otherwise, as a portable one is.

alter table exact_backup add column is_over_limit boolean not null default false;
