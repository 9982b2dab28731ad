-- Approvers and requesters get an e-mail about their requests, and can turn that off.

alter table account
    -- Typed by its holder. Without it, the address comes from the OIDC claims.
    add column email text check (email <> ''),
    add column wants_email boolean not null default true,
    -- A language tag.
    add column email_language text;
