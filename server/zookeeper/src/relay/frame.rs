//! The body of a reply, parsed as it streams through: null data is marked, and data beyond the
//! budget is left out.

use std::io;

use tokio::io::{
    AsyncBufRead, AsyncBufReadExt, AsyncReadExt, AsyncWrite, AsyncWriteExt, copy_buf, sink,
};

use super::{
    DataBudget, ERROR, GET_CHILDREN, GET_DATA, NULL, REPLY_HEADER_BYTES, STAT_BYTES, int_at,
};

/// Each result in a multi starts with operation, end flag and error code.
const MULTI_HEADER_BYTES: usize = 9;
const DATA_LENGTH_OFFSET: usize = 52;

/// The rest of a reply, as it streams through.
pub struct Frame<R, W> {
    pub from: R,
    pub to: W,
}

impl<R: AsyncBufRead + Unpin, W: AsyncWrite + Unpin> Frame<R, W> {
    /// Forwards the reply to a read, omitting what exceeds a [`DataBudget`]. Leaves unread what
    /// follows an error's header.
    pub async fn forward_limited(&mut self, operation: i32) -> io::Result<()> {
        let mut budget = DataBudget::default();
        let header = self.forward_array::<{ REPLY_HEADER_BYTES - 4 }>().await?;
        match operation {
            _ if int_at(&header, 8) != Some(0) => Ok(()),
            GET_DATA => self.forward_data_and_stat(&mut budget).await,
            GET_CHILDREN => self.forward_names(&mut budget).await,
            _ => self.forward_results(&mut budget).await,
        }
    }

    async fn forward_results(&mut self, budget: &mut DataBudget) -> io::Result<()> {
        loop {
            let header = self.forward_array::<MULTI_HEADER_BYTES>().await?;
            match int_at(&header, 0) {
                _ if header[4] != 0 => return Ok(()),
                Some(GET_DATA) => self.forward_data_and_stat(budget).await?,
                Some(GET_CHILDREN) => self.forward_names(budget).await?,
                Some(ERROR) => drop(self.forward_array::<4>().await?),
                _ => return Err(io::ErrorKind::InvalidData.into()),
            }
        }
    }

    async fn forward_names(&mut self, budget: &mut DataBudget) -> io::Result<()> {
        for _ in 0..i32::from_be_bytes(self.forward_array().await?) {
            self.forward_buffer(budget).await?;
        }
        Ok(())
    }

    async fn forward_data_and_stat(&mut self, budget: &mut DataBudget) -> io::Result<()> {
        let length = self.forward_buffer(budget).await?;
        let mut stat = [0; STAT_BYTES];
        self.from.read_exact(&mut stat).await?;
        if length == NULL {
            stat[DATA_LENGTH_OFFSET..][..4].copy_from_slice(&NULL.to_be_bytes());
        }
        self.to.write_all(&stat).await
    }

    /// Forwards a length-prefixed buffer, or an empty one if it exceeds the budget. Returns the
    /// original length.
    async fn forward_buffer(&mut self, budget: &mut DataBudget) -> io::Result<i32> {
        let length = self.from.read_i32().await?;
        let bytes = u64::try_from(length).unwrap_or(0);
        if budget.try_take(length) {
            self.to.write_i32(length).await?;
            self.forward(bytes).await?;
        } else {
            self.to.write_i32(0).await?;
            copy_buf(&mut (&mut self.from).take(bytes), &mut sink()).await?;
        }
        Ok(length)
    }

    async fn forward_array<const N: usize>(&mut self) -> io::Result<[u8; N]> {
        let mut bytes = [0; N];
        self.from.read_exact(&mut bytes).await?;
        self.to.write_all(&bytes).await?;
        Ok(bytes)
    }

    /// Forwards up to `bytes` bytes. Unlike `copy_buf`, it doesn't flush.
    pub async fn forward(&mut self, bytes: u64) -> io::Result<()> {
        let mut from = (&mut self.from).take(bytes);
        loop {
            let available = from.fill_buf().await?;
            if available.is_empty() {
                return Ok(());
            }
            let length = available.len();
            self.to.write_all(available).await?;
            from.consume(length);
        }
    }
}
