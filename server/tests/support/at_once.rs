//! What fails is told at once: the test program itself says why only at its end, which may be half an hour later.

use std::{
    io::{Write, stderr},
    panic,
    sync::Once,
    thread,
};

static FIRST: Once = Once::new();

/// From now on a panic is written past the test program, too, which keeps what `println!` and `eprintln!` say.
pub fn tell() {
    FIRST.call_once(|| {
        let keep = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            show(&format!("{} {info}", thread::current().name().unwrap_or_default()));
            keep(info);
        }));
    });
}

/// Writes past the test program, which keeps what `println!` and `eprintln!` say.
pub fn show(text: &str) {
    drop(stderr().write_all(format!("\n{text}\n\n").as_bytes()));
}
