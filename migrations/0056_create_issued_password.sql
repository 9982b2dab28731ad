-- An administrator who is shown a password can sign in and change it, which clears `password_known_to`. This record stays.

create table issued_password (
    issuer uuid not null references account (id) on delete cascade,
    account uuid not null references account (id) on delete cascade,
    -- The latest time.
    issued_at timestamptz not null,
    primary key (issuer, account)
);

create function record_issued_password() returns trigger language plpgsql as $$
begin
    insert into issued_password values (new.password_known_to, new.id, now())
    on conflict (issuer, account) do update set issued_at = excluded.issued_at;
    return null;
end
$$;

-- A trigger also covers the replicas that don't know this table.
create trigger account_records_issued_password after update of password_known_to on account
    for each row when (new.password_known_to is not null) execute function record_issued_password();

-- The audit has the earlier ones, since accounts are never renamed. The terminal has no account.
with change as materialized (
    select i.at, i.actor, replace(i.after_state, '\u0000', '\ufffd')::jsonb ->> 'account' as account
    from audit_event i
    join audit_event o on o.kind = 'outcome' and o.intent = i.number and o.result = 'done'
    where i.action in ('add_account', 'set_password') and i.origin <> 'terminal'
)
insert into issued_password
select issuer.id, a.id, max(c.at)
from change c join account issuer on issuer.name = c.actor join account a on a.name = c.account
where a.id <> issuer.id and a.password_hash is not null
group by issuer.id, a.id;

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update on issued_password to menagerie_app;
    end if;
end
$$;
