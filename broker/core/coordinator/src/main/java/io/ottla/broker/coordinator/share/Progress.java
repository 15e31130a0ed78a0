package io.ottla.broker.coordinator.share;

import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.broker.data.share.state.StateWrite;
import java.util.List;

/**
 * The part of a state that the partition's leader changes. In an update, it has only the batches that have changed.
 *
 * @param logEpoch as in {@link ShareState}
 * @param batches {@linkplain StateBatches tidy}
 */
record Progress(int leaderEpoch, int logEpoch, long startOffset, int deliveryCompleteCount, List<StateBatch> batches) {

    /** The update for a write. A write that was overtaken takes back neither the start offset nor the count. */
    Progress updateFor(StateWrite write) {
        long start = Math.max(startOffset, write.startOffset());
        // A count holds only for the start offset that it came with.
        int count = Math.max(
                start == startOffset ? deliveryCompleteCount : ShareStates.UNKNOWN,
                start == write.startOffset() ? write.deliveryCompleteCount() : ShareStates.UNKNOWN);
        int epochOfLog = write.kind() == StateWrite.Kind.PLAIN ? ShareStates.UNKNOWN : write.leaderEpoch();
        return new Progress(leaderEpoch, epochOfLog, start, count, StateBatches.tidy(write.batches(), start));
    }

    /** The progress after a replacement. One that is repeated changes nothing. */
    Progress replacedBy(StateWrite write) {
        return logEpoch >= write.leaderEpoch()
                ? this
                : new Progress(
                        leaderEpoch,
                        write.leaderEpoch(),
                        write.startOffset(),
                        write.deliveryCompleteCount(),
                        StateBatches.tidy(write.batches(), write.startOffset()));
    }

    /** The update that fences all leaders before this one. */
    Progress updateForLeader(int epoch) {
        return new Progress(epoch, logEpoch, startOffset, deliveryCompleteCount, List.of());
    }

    /** Applies an update. Older releases of Kafka write -1 for an epoch or a start offset that stays. */
    Progress after(Progress update) {
        long start = update.startOffset == ShareStates.UNKNOWN ? startOffset : update.startOffset;
        return new Progress(
                Math.max(leaderEpoch, update.leaderEpoch),
                update.logEpoch,
                start,
                update.deliveryCompleteCount,
                StateBatches.merge(batches, update.batches, start));
    }
}
