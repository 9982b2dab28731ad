use std::io::{Read, Write};

use super::*;
use crate::encryption::{Encryptor, decrypt};

const CHUNK: usize = 64 << 10;
const HEADER: usize = 80;

fn encrypt(plain: &[u8], secrets: &str) -> Vec<u8> {
    let mut file = Vec::new();
    let mut writer = Encryptor::new(&mut file, &Keys::parse(secrets).unwrap()).unwrap();
    writer.write_all(plain).unwrap();
    writer.finish().unwrap();
    file
}

fn read(file: &[u8], secrets: &str) -> Result<Vec<u8>, Error> {
    let mut plain = Vec::new();
    decrypt(file, &Keys::parse(secrets).unwrap())?.0.read_to_end(&mut plain)?;
    Ok(plain)
}

#[test]
fn any_length_round_trips() {
    for length in [0, 1, CHUNK - 1, CHUNK, CHUNK + 1, 2 * CHUNK] {
        let plain = vec![b'z'; length];
        let file = encrypt(&plain, SECRET);
        assert!(
            read(&file, SECRET).unwrap() == plain
                && !file.windows(8).any(|window| window == b"zzzzzzzz"),
            "{length}"
        );
    }
    assert_ne!(encrypt(b"same", SECRET), encrypt(b"same", SECRET));
}

#[test]
fn whole_chunks_cannot_be_dropped_or_swapped() {
    let file = encrypt(&[0; 2 * CHUNK + 5], SECRET);
    let (header, rest) = file.split_at(HEADER);
    let chunks: Vec<&[u8]> = rest.chunks(CHUNK + 16).collect();
    for order in [&[0, 1][..], &[0, 2], &[1, 0, 2], &[]] {
        let changed = [header]
            .into_iter()
            .chain(order.iter().map(|index| chunks[*index]))
            .collect::<Vec<_>>()
            .concat();
        assert!(read(&changed, SECRET).is_err(), "{order:?}");
    }
}

#[test]
fn earlier_secret_still_decrypts_after_a_rotation() {
    let new = "n".repeat(32);
    let both = format!("\u{feff}{new}\r\n\r\n{SECRET}\r\n");
    assert_eq!(read(&encrypt(b"old", SECRET), &both).unwrap(), b"old");
    assert_eq!(read(&encrypt(b"new", &both), &new).unwrap(), b"new");
    assert!(matches!(read(&encrypt(b"new", &both), SECRET), Err(Error::UnknownKey)));
}

#[test]
fn short_secret_is_refused() {
    assert!(
        Keys::parse("hunter2").is_err()
            && Keys::parse(&format!("{SECRET}\nshort")).is_err()
            && Keys::parse(" \n").is_err()
    );
}
