//! Reads a stream on one thread while another works on it. Unpacking and checksums take about as
//! long as the replay.

use std::{
    io::{self, Cursor, Read},
    panic,
    sync::mpsc::{Receiver, sync_channel},
    thread,
};

const CHUNK_BYTES: u64 = 256 << 10;
const QUEUED_CHUNKS: usize = 4;

/// Runs `work` on another thread. It gets the bytes of `source`, and any error of it where that
/// occurred.
pub fn read_ahead<T: Send>(source: &mut dyn Read, work: impl FnOnce(ChunkReader) -> T + Send) -> T {
    let (sender, chunks) = sync_channel(QUEUED_CHUNKS);
    thread::scope(|scope| {
        let worker = scope.spawn(|| work(ChunkReader { chunks, chunk: Cursor::default() }));
        loop {
            let mut chunk = Vec::with_capacity(CHUNK_BYTES as usize);
            let result = source.take(CHUNK_BYTES).read_to_end(&mut chunk);
            // A send fails once `work` has ended.
            if sender.send(Ok(chunk)).is_err() || matches!(result, Ok(0)) {
                break;
            }
            if let Err(error) = result {
                drop(sender.send(Err(error)));
                break;
            }
        }
        drop(sender);
        worker.join().unwrap_or_else(|payload| panic::resume_unwind(payload))
    })
}

pub struct ChunkReader {
    chunks: Receiver<io::Result<Vec<u8>>>,
    chunk: Cursor<Vec<u8>>,
}

impl Read for ChunkReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.chunk.position() == self.chunk.get_ref().len() as u64 {
            let Ok(chunk) = self.chunks.recv() else { return Ok(0) };
            self.chunk = Cursor::new(chunk?);
        }
        self.chunk.read(buffer)
    }
}
