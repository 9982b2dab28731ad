-- Data belongs to an ensemble's UID, not to its name. Earlier releases leave it null: such a row belongs to the ensemble that existed at its time.

alter table backup add column ensemble_uid text;
alter table znode_change add column ensemble_uid text;
alter table status_link add column ensemble_uid text;

-- These hold no znode data. They end when an ensemble of their name is created after this time, so existing ones go to the ensemble of today.
alter table status_link add column written_at timestamptz not null default now();
alter table alert_mute add column written_at timestamptz not null default now();
alter table alert_threshold add column written_at timestamptz not null default now();
