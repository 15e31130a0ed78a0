package io.ottla.broker.data.share;

import io.ottla.broker.data.share.flight.DeliveryResult;
import io.ottla.broker.data.share.flight.RecordState;
import io.ottla.broker.data.share.flight.SharePartition;
import java.util.Optional;

/**
 * How a share group is doing in one partition, for the metrics and the console.
 *
 * @param open empty unless this broker leads the partition, and the group has a session or unwritten letters here
 */
public record QueueFigures(String groupId, ShareTarget partition, Optional<Open> open, Counts counts) {
    /**
     * The records that are not done.
     *
     * @param backlog all of them, up to the last that the group may read
     * @param inFlight those that members hold
     * @param awaitingRetry those that wait for the end of their back-off
     * @param awaitingLetter those that are given up, and whose dead letters are not written yet
     */
    public record Open(long backlog, long inFlight, long awaitingRetry, long awaitingLetter) {
        static Open of(SharePartition<?> records, long boundOffset) {
            return new Open(
                    records.backlog(boundOffset),
                    records.count(RecordState.ACQUIRED),
                    records.count(RecordState.BACKING_OFF),
                    records.count(RecordState.ARCHIVING));
        }
    }

    /** What has become of records while this broker has led the partition. */
    public record Counts(long accepted, long retried, long rejected, long deadLetters, long droppedLetters) {
        public static final Counts NONE = new Counts(0, 0, 0, 0, 0);

        static Counts of(SharePartition<?> records, long deadLetters, long droppedLetters) {
            return new Counts(
                    records.total(DeliveryResult.ACCEPTED),
                    records.total(DeliveryResult.RETRIED),
                    records.total(DeliveryResult.REJECTED),
                    deadLetters,
                    droppedLetters);
        }

        public Counts plus(Counts other) {
            return new Counts(
                    accepted + other.accepted,
                    retried + other.retried,
                    rejected + other.rejected,
                    deadLetters + other.deadLetters,
                    droppedLetters + other.droppedLetters);
        }
    }
}
