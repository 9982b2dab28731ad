-- Teams add receivers in the console, and receivers hear of requests, operations and audit rows at least once.
-- A `scope` is `*`, cluster, cluster/namespace or cluster/namespace/name. A `body` is JSON.

create table receiver (
    name text primary key check (name <> ''),
    -- New with every write, so that a write based on an older row is refused.
    revision uuid not null,
    body text not null,
    -- The URL and the secret.
    encrypted text not null check (encrypted <> ''),
    created_at timestamptz not null
);

-- The hosts that these receivers may use.
create table receiver_host (
    pattern text primary key check (pattern <> ''),
    is_internal boolean not null
);

-- Lets a team see the deliveries to its own receivers. Null in the rows of older releases.
alter table alert_delivery add column receiver text;
create index alert_delivery_by_receiver on alert_delivery (receiver, at);

create table notice (
    -- Drawn under the audit's lock, so notices become visible in the order of their numbers.
    number bigint generated always as identity primary key,
    at timestamptz not null,
    scope text not null check (scope <> ''),
    -- Those of a bulk change. A receiver that covers any of them gets the notice, once.
    ensembles text[] not null default '{}',
    body text not null
);
create index notice_by_age on notice (at);

-- How far a receiver, of the console or of the configuration file, has got in `notice` or `audit_event`.
create table subscription (
    receiver text not null,
    topic text not null,
    -- The number of the last row that was delivered or that didn't concern the receiver.
    delivered bigint not null,
    failures integer not null default 0 check (failures >= 0),
    -- The end of the lease of the replica that is sending, or of the delay after a failure.
    due_at timestamptz not null default now(),
    lease uuid,
    primary key (receiver, topic)
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on receiver, receiver_host, notice, subscription to menagerie_app;
    end if;
end
$$;
