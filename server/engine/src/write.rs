//! The conditional write, through which steps change the object that users declare.
//!
//! A write names the resource version that was read, so it never overwrites a change that it hasn't
//! seen. Kubernetes also refuses it after a mere status update, so a refusal only means that the
//! object must be read again.

use menagerie_kubernetes::{Cluster, WriteError};
use menagerie_model::{Uid, operations::FailureReason};

use super::{halt::Halt, run::Run};

/// Operators write back defaults and status all the time, but not between a read and a write this
/// often in a row.
const MAX_ATTEMPTS: usize = 8;

/// The state in which a step finds the object that it is about to change.
pub(super) enum Found<T> {
    /// The change is there, perhaps from an earlier engine.
    Applied,
    /// The object is as the plan saw it.
    Pending(T),
    /// Someone else has changed what the step would write, and the user who confirmed the plan
    /// hasn't seen that.
    Changed,
}

impl<T> Found<T> {
    pub fn applied_if(is_applied: bool, current: T) -> Self {
        if is_applied { Self::Applied } else { Self::Pending(current) }
    }
}

/// A change to one object, for [`Run::apply`].
pub(super) trait Write: Send + Sync {
    /// The values that the patch needs from the read: at least the resource version.
    type Current: Send;

    /// Whether the change only counts once a read shows it, instead of when Kubernetes accepts it.
    const IS_READ_BACK: bool = false;

    /// Returns the object's kind and name, for the failure.
    fn object(&self) -> String;

    fn read(
        &mut self,
        run: &mut Run<'_>,
    ) -> impl Future<Output = Result<Found<Self::Current>, Halt>> + Send;

    /// Checks what must hold before the write. It runs once, and only if a write is needed.
    fn guard(&self, run: &mut Run<'_>) -> impl Future<Output = Result<(), Halt>> + Send;

    fn patch(
        &self,
        cluster: &Cluster,
        namespace: &str,
        current: Self::Current,
    ) -> impl Future<Output = Result<(), WriteError>> + Send;
}

impl Run<'_> {
    /// Writes a change, unless it is already applied.
    pub async fn apply<W: Write>(&mut self, write: &mut W) -> Result<(), Halt> {
        let cluster = self.cluster()?;
        match write.read(self).await? {
            Found::Applied => return Ok(()),
            Found::Pending(_) => write.guard(self).await?,
            Found::Changed => return Err(Halt::conflict(write.object())),
        }
        // The guard may wait for long, so the first attempt also begins with a read.
        for _ in 0..MAX_ATTEMPTS {
            let current = match write.read(self).await? {
                Found::Applied => return Ok(()),
                Found::Pending(current) => current,
                Found::Changed => break,
            };
            match write.patch(&cluster, &self.name.namespace, current).await {
                Ok(()) if !W::IS_READ_BACK => return Ok(()),
                Ok(()) | Err(WriteError::Conflict { .. }) => self.tick().await?,
                Err(error) => self.wait_to_retry(error).await?,
            }
        }
        Err(Halt::conflict(write.object()))
    }

    /// Fails if the object was recreated under its name, because it then belongs to another
    /// ensemble.
    pub fn ensure_same_ensemble(&self, uid: &Uid) -> Result<(), Halt> {
        if uid == &self.plan.uid { Ok(()) } else { Err(Halt::Failed(FailureReason::EnsembleGone)) }
    }
}
