//! Runs the blocking readers and writers of `menagerie_backup` on threads of their own, connected
//! to asynchronous streams.

use std::{
    cell::RefCell,
    collections::HashMap,
    io::{self, Read, Write},
    rc::Rc,
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

use bytes::{Buf, Bytes};
use futures::{StreamExt, TryStreamExt, stream};
use menagerie_backup::{Error, Open};
use menagerie_integrations::archive::{Archive, Content};
use tokio::{runtime::Handle, sync::mpsc, time::timeout};
use tokio_util::sync::CancellationToken;
use tracing::Span;

const CHUNK_BYTES: usize = 256 << 10;
const QUEUED_CHUNKS: usize = 4;
const FILES_AHEAD: usize = 16;
/// Longer than the retries of a bucket take.
const STALL_TIMEOUT: Duration = Duration::from_secs(300);

/// Lets a blocking thread wait for futures, until its caller has gone.
#[derive(Clone)]
pub struct Runtime {
    pub handle: Handle,
    cancel: CancellationToken,
}

impl Runtime {
    pub fn wait<T>(&self, future: impl Future<Output = io::Result<T>>) -> io::Result<T> {
        self.handle
            .block_on(self.cancel.run_until_cancelled(future))
            .unwrap_or_else(|| Err(io::Error::other("it was cancelled")))
    }

    pub fn open(&self, archive: &Arc<dyn Archive>, key: String) -> Open<'static> {
        let runtime = self.clone();
        let archive = archive.clone();
        Box::new(move || runtime.read(&key, archive.get(&key)))
    }

    /// Opens files that are read in order. The next ones are requested ahead, because a day of logs
    /// is 1,440 small files.
    pub fn open_series(&self, archive: &Arc<dyn Archive>, keys: Vec<String>) -> Vec<Open<'static>> {
        let keys: Rc<[String]> = keys.into();
        let requests = Rc::new(RefCell::new(HashMap::new()));
        let open = |index: usize| -> Open<'static> {
            let runtime = self.clone();
            let archive = archive.clone();
            let keys = keys.clone();
            let requests = requests.clone();
            Box::new(move || {
                let request = |index: usize| {
                    let archive = archive.clone();
                    let key = keys[index].clone();
                    runtime.handle.spawn(async move { archive.get(&key).await })
                };
                let mut requests = requests.borrow_mut();
                let ahead = index + 1..keys.len().min(index + 1 + FILES_AHEAD);
                let own = requests.remove(&index).unwrap_or_else(|| request(index));
                // Those of an earlier pass may have timed out.
                requests.retain(|requested, _| index > 0 && ahead.contains(requested));
                for next in ahead {
                    requests.entry(next).or_insert_with(|| request(next));
                }
                runtime.read(&keys[index], async { own.await? })
            })
        };
        (0..keys.len()).map(open).collect()
    }

    fn read(
        &self,
        key: &str,
        request: impl Future<Output = io::Result<Content<'static>>>,
    ) -> io::Result<Box<dyn Read>> {
        let content =
            self.wait(request).map_err(|error| io::Error::other(format!("{key}: {error}")))?;
        Ok(self.reader(content))
    }

    pub fn reader(&self, content: Content<'static>) -> Box<dyn Read> {
        Box::new(ContentReader { runtime: self.clone(), content, chunk: Bytes::new() })
    }
}

/// Runs `work` on a thread. Dropping the future fails its next wait.
pub async fn run<T: Send + 'static>(
    work: impl FnOnce(Runtime) -> Result<T, Error> + Send + 'static,
) -> Result<T, Error> {
    let runtime = Runtime { handle: Handle::current(), cancel: CancellationToken::new() };
    let _cancel_on_drop = runtime.cancel.clone().drop_guard();
    let span = Span::current();
    tokio::task::spawn_blocking(move || span.in_scope(|| work(runtime)))
        .await
        .map_err(io::Error::other)?
}

/// Returns what `work` writes, and a future that runs it. The stream ends with an error unless
/// `work` succeeds.
pub fn pipe<T: Send + 'static, F>(
    size: Size,
    work: F,
) -> (Content<'static>, impl Future<Output = Result<T, Error>> + use<T, F>)
where
    F: FnOnce(Runtime, &mut (dyn Write + Send)) -> Result<T, Error> + Send + 'static,
{
    let (sender, receiver) = mpsc::channel(QUEUED_CHUNKS);
    let content =
        stream::try_unfold(receiver, async |mut receiver: mpsc::Receiver<Option<Bytes>>| {
            let chunk = receiver
                .recv()
                .await
                .ok_or_else(|| io::Error::other("the file wasn't finished"))?;
            Ok(chunk.map(|chunk| (chunk, receiver)))
        });
    let result = run(move |runtime| {
        let mut writer = io::BufWriter::with_capacity(
            CHUNK_BYTES,
            ChannelWriter { runtime: runtime.clone(), sender, size },
        );
        let result = work(runtime, &mut writer).and_then(|value| {
            writer.flush()?;
            Ok(value)
        });
        // After an error, what is still buffered must not look like the start of a result.
        let (channel, _) = writer.into_parts();
        let value = result?;
        channel.send(None)?;
        Ok(value)
    });
    (content.boxed(), result)
}

/// Why a file wasn't written.
#[derive(Debug, thiserror::Error)]
pub enum WriteFailure {
    /// Another member may do better.
    #[error("{0}")]
    Source(Error),
    #[error("{0}")]
    Store(io::Error),
}

/// Stores what `work` writes. The file only appears if that succeeds.
pub async fn put<T: Send + 'static>(
    archive: &dyn Archive,
    key: &str,
    size: Size,
    work: impl FnOnce(Runtime, &mut (dyn Write + Send)) -> Result<T, Error> + Send + 'static,
) -> Result<T, WriteFailure> {
    let (content, result) = pipe(size, work);
    match tokio::join!(result, archive.put(key, content)) {
        (Ok(result), Ok(())) => Ok(result),
        (Ok(_), Err(error)) => Err(WriteFailure::Store(error)),
        (Err(Error::Io(own)), Err(error)) if own.kind() == io::ErrorKind::BrokenPipe => {
            Err(WriteFailure::Store(error))
        }
        (Err(Error::Io(error)), _) if error.kind() == io::ErrorKind::FileTooLarge => {
            Err(WriteFailure::Store(error))
        }
        (Err(error), _) => Err(WriteFailure::Source(error)),
    }
}

/// The size of a file that is being written, and its limit.
#[derive(Clone)]
pub struct Size {
    bytes: Arc<AtomicU64>,
    max_mib: u32,
}

impl Size {
    pub fn up_to(max_mib: u32) -> Self {
        Self { bytes: Arc::default(), max_mib }
    }

    pub fn bytes(&self) -> u64 {
        self.bytes.load(Ordering::Relaxed)
    }

    pub fn is_over_limit(&self) -> bool {
        self.bytes() > u64::from(self.max_mib) << 20
    }

    pub fn reset(&self) {
        self.bytes.store(0, Ordering::Relaxed);
    }
}

struct ChannelWriter {
    runtime: Runtime,
    /// `None` marks the end.
    sender: mpsc::Sender<Option<Bytes>>,
    size: Size,
}

impl ChannelWriter {
    fn send(&self, chunk: Option<Bytes>) -> io::Result<()> {
        self.runtime.wait(async {
            timeout(STALL_TIMEOUT, self.sender.send(chunk))
                .await?
                .map_err(|_| io::ErrorKind::BrokenPipe.into())
        })
    }
}

impl Write for ChannelWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.size.bytes.fetch_add(bytes.len() as u64, Ordering::Relaxed);
        if self.size.is_over_limit() {
            return Err(io::Error::new(
                io::ErrorKind::FileTooLarge,
                format!("it is larger than {} MiB (backup.max_mib)", self.size.max_mib),
            ));
        }
        self.send(Some(Bytes::copy_from_slice(bytes))).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

struct ContentReader {
    runtime: Runtime,
    content: Content<'static>,
    chunk: Bytes,
}

impl Read for ContentReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.chunk.is_empty() {
            // Any other kind could be taken for damage to the file.
            let Some(chunk) =
                self.runtime.wait(self.content.try_next()).map_err(io::Error::other)?
            else {
                self.content = stream::empty().boxed();
                return Ok(0);
            };
            self.chunk = chunk;
        }
        let length = buffer.len().min(self.chunk.len());
        self.chunk.copy_to_slice(&mut buffer[..length]);
        Ok(length)
    }
}
