-- Two more kinds of rows that a new ensemble must not inherit from a deleted one of its name.

-- The UID of the ensemble that a restore began to write to. Only that one may be written to again although it isn't empty.
alter table restore add column target_uid text;

-- Existing rows count for the ensembles that exist now.
alter table accepted_finding add column written_at timestamptz not null default now();
