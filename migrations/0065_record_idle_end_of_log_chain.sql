-- Sessions that change no znode cause no segment. The data at this zxid is the same as at `last_zxid`, if that is lower.
alter table log_chain add column idle_zxid bigint not null default 0;
