-- A delete that is too large for one undo is made in parts, which are undone together. A delete whose response was lost may have been applied.
alter table znode_change
    -- The number of the first part. Null in that part itself, and in a change of one part.
    add column first_part bigint,
    add column is_uncertain boolean not null default false;

create index znode_change_by_first_part on znode_change (first_part) where first_part is not null;
