package io.ottla.broker.coordinator.share;

import io.ottla.broker.coordinator.share.StateEvent.Snapshot;
import io.ottla.broker.coordinator.share.StateEvent.Update;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.storage.budget.HeapBytes;

/**
 * The state of one share partition at its coordinator.
 *
 * @param snapshot the newest one
 * @param snapshotOffset the snapshot lies at this offset of the log, or after it
 * @param updates the number of updates since the snapshot
 * @param progress that of the snapshot, with these updates
 */
record StoredState(Snapshot snapshot, long snapshotOffset, int updates, Progress progress) {

    private static final int OBJECT_BYTES = 450;
    private static final int BATCH_BYTES = 40;

    static StoredState of(Snapshot snapshot, long offset) {
        return new StoredState(snapshot, offset, 0, snapshot.progress());
    }

    /**
     * A state whose snapshot is missing. If that was cut off, a newer one follows. If it was damaged, the update still
     * tells where the group may go on.
     */
    static StoredState withoutSnapshot(Update update, long offset) {
        return of(new Snapshot(update.key(), update.snapshotEpoch(), 0, update.progress(), 0, 0), offset);
    }

    SharePartitionKey key() {
        return snapshot.key();
    }

    long heapBytes() {
        long batches =
                (long) snapshot.progress().batches().size() + progress.batches().size();
        return OBJECT_BYTES + 2 * HeapBytes.of(key().groupId()) + BATCH_BYTES * batches;
    }

    int stateEpoch() {
        return snapshot.stateEpoch();
    }

    StoredState after(Update update) {
        return new StoredState(snapshot, snapshotOffset, updates + 1, progress.after(update.progress()));
    }

    Snapshot nextSnapshot(Progress next, long createdMs, long nowMs) {
        return new Snapshot(key(), snapshot.epoch() + 1, stateEpoch(), next, createdMs, nowMs);
    }

    StateSummary summary() {
        return new StateSummary(
                stateEpoch(), progress.leaderEpoch(), progress.startOffset(), progress.deliveryCompleteCount());
    }
}
