-- Changes that wait for a second person or for their time. They aren't queued operations, which would hold their ensemble and block a repair.

create table change_request (
    id uuid primary key,
    -- Raised by every decision, so that only one of two concurrent ones is written.
    revision integer not null default 0,
    state text not null check (state in ('pending', 'approved', 'started', 'done', 'failed', 'declined', 'withdrawn', 'expired', 'outdated')),
    subject jsonb not null,
    -- The scope without its znode path, and that path with a trailing slash.
    scope text not null,
    path text not null default '/',
    -- The grants that show the request, as `VERB SCOPE` for every enclosing scope. One index lookup finds all that a user may see.
    audience text[] not null,
    reason text not null check (reason <> ''),
    start jsonb not null,
    requested_by text not null,
    requested_at timestamptz not null,
    -- The HTTP request that filed it, by which a retry with the same idempotency key finds it.
    request_id text not null,
    requester uuid not null,
    requester_token uuid,
    -- The accounts that controlled the requester's at that time.
    controllers uuid[] not null,
    approver uuid,
    approver_token uuid,
    approval jsonb,
    emergency jsonb,
    closure jsonb,
    cause jsonb,
    operation uuid unique references operation (id),
    expires_at timestamptz not null,
    -- When a replica next looks at it, to start or to end it.
    due_at timestamptz,
    ended_at timestamptz,

    constraint change_request_has_two_people check (approver <> requester and approver <> all (controllers)),
    constraint change_request_names_approver check ((approver is null) = (approval is null)),
    constraint change_request_is_open_until_ended check ((state in ('pending', 'approved')) = (ended_at is null)),
    constraint change_request_is_due_while_open check (ended_at is not null or due_at is not null),
    constraint change_request_started_its_operation check (operation is null or state = 'started')
);

create index change_request_due on change_request (due_at) where due_at is not null;
create index change_request_state on change_request (state, id);
create index change_request_requester on change_request (requester, id);
create index change_request_audience on change_request using gin (audience) with (fastupdate = off);
create index change_request_request_id on change_request (request_id);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update on change_request to menagerie_app;
    end if;
end
$$;
