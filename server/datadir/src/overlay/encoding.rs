//! Lets a caller keep patches outside memory. Their encoding is opaque and may change with any
//! release.

use std::mem;

use super::{Changes, DataWrite, Overlay, Patch};
use crate::{
    Error, ErrorKind, Stat, StoredAcl, Znode,
    jute::{Decoder, push_field},
};

type Data = Option<Vec<u8>>;

const CREATED: u8 = 0;
const CHANGED: u8 = 1;
const DELETED: u8 = 2;

impl Overlay<Data> {
    /// Removes all patches, and encodes them one at a time in the order of their paths.
    pub fn drain(&mut self) -> impl Iterator<Item = (String, Vec<u8>)> + use<> {
        self.acls.clear();
        self.bytes = 0;
        mem::take(&mut self.patches).into_iter().map(|(path, patch)| (path, encode(&patch)))
    }

    /// Takes back a patch from [`Self::drain`]. The path must not have one.
    pub fn restore(&mut self, path: &str, encoded: &[u8]) -> Result<(), Error> {
        let decoder = &mut Decoder::new(encoded);
        let patch = match decoder.array::<1>()? {
            [CREATED] => {
                let is_new = decoder.bool()?;
                let data = decoder.bytes()?;
                let acl = if decoder.bool()? { Some(self.decode_acl(decoder)?) } else { None };
                Patch::Created { znode: Znode { data, acl, stat: Stat::decode(decoder)? }, is_new }
            }
            [CHANGED] => Patch::Changed(self.decode_changes(decoder)?),
            [DELETED] => Patch::Deleted,
            _ => return Err(ErrorKind::Invalid("patch").at(0)),
        };
        self.put(path.to_owned(), patch);
        Ok(())
    }

    fn decode_changes(
        &mut self,
        decoder: &mut Decoder<&[u8]>,
    ) -> Result<Changes<Data, StoredAcl>, Error> {
        let mut changes: Changes<Data, StoredAcl> = Changes::NONE;
        if decoder.bool()? {
            changes.data = Some(DataWrite {
                data: decoder.bytes()?,
                zxid: decoder.zxid()?,
                time_ms: decoder.i64()?,
                version: decoder.i32()?,
            });
        }
        if decoder.bool()? {
            changes.acl = Some((self.decode_acl(decoder)?, decoder.i32()?));
        }
        if decoder.bool()? {
            changes.child_created = Some((decoder.i32()?, decoder.zxid()?));
        }
        if decoder.bool()? {
            changes.child_deleted = Some(decoder.zxid()?);
        }
        Ok(changes)
    }

    fn decode_acl(&mut self, decoder: &mut Decoder<&[u8]>) -> Result<StoredAcl, Error> {
        Ok(self.intern(StoredAcl::decode(decoder)?))
    }
}

fn encode(patch: &Patch<Data, StoredAcl>) -> Vec<u8> {
    let mut bytes = Vec::new();
    match patch {
        Patch::Created { znode: Znode { data, acl, stat }, is_new } => {
            bytes.extend([CREATED, u8::from(*is_new)]);
            push_field(&mut bytes, data.as_deref());
            bytes.push(u8::from(acl.is_some()));
            if let Some(acl) = acl {
                bytes.extend_from_slice(acl.as_bytes());
            }
            stat.encode(&mut bytes);
        }
        Patch::Changed(changes) => {
            bytes.push(CHANGED);
            encode_changes(changes, &mut bytes);
        }
        Patch::Deleted => bytes.push(DELETED),
    }
    bytes
}

fn encode_changes(changes: &Changes<Data, StoredAcl>, bytes: &mut Vec<u8>) {
    let Changes { data, acl, child_created, child_deleted } = changes;
    bytes.push(u8::from(data.is_some()));
    if let Some(DataWrite { data, zxid, time_ms, version }) = data {
        push_field(bytes, data.as_deref());
        bytes.extend(zxid.0.to_be_bytes());
        bytes.extend(time_ms.to_be_bytes());
        bytes.extend(version.to_be_bytes());
    }
    bytes.push(u8::from(acl.is_some()));
    if let Some((acl, aversion)) = acl {
        bytes.extend_from_slice(acl.as_bytes());
        bytes.extend(aversion.to_be_bytes());
    }
    bytes.push(u8::from(child_created.is_some()));
    if let Some((count, zxid)) = child_created {
        bytes.extend(count.to_be_bytes());
        bytes.extend(zxid.0.to_be_bytes());
    }
    bytes.push(u8::from(child_deleted.is_some()));
    if let Some(zxid) = child_deleted {
        bytes.extend(zxid.0.to_be_bytes());
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::Zxid;

    use super::*;
    use crate::Lifetime;

    #[test]
    fn restored_patch_keeps_null_apart_from_empty() {
        for data in [None, Some(Vec::new()), Some(b"data".to_vec())] {
            let stat = Stat::created(Zxid(7), 1_000, Lifetime::Container);
            let znode = Znode { data, acl: Some(StoredAcl::open()), stat };
            let mut overlay: Overlay<Data> = Overlay::default();
            overlay.put("/a".to_owned(), Patch::Created { znode: znode.clone(), is_new: true });

            let (path, encoded) = overlay.drain().next().unwrap();
            assert_eq!(overlay.bytes(), 0);
            overlay.restore(&path, &encoded).unwrap();
            assert_eq!(overlay.into_created().next(), Some((path, znode)));
        }
    }
}
