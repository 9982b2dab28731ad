-- Earlier releases didn't count hidden digests, so their files are read once to find out whether they are complete.

alter table backup
    -- Whether `hidden_digests` was counted.
    add column is_checked boolean not null default false,
    -- It failed at a configured limit, so another try would fail too.
    add column is_over_limit boolean not null default false;

update backup set is_checked = true where ensemble_uid is not null;
