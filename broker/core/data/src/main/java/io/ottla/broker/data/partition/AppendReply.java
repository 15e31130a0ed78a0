package io.ottla.broker.data.partition;

import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.RecordFault;
import java.util.List;
import java.util.function.Consumer;

/** The outcome of one batch, sent to the producer or coordinator that appended it. */
public sealed interface AppendReply {
    /** Stands for a missing offset or time. */
    long NONE = -1;

    /**
     * The batch is in the log, and as durable as its producer asked.
     *
     * @param logAppendTimeMs the timestamp that the broker gave the records, or {@link #NONE} if they kept their own.
     *     For a duplicate, the largest timestamp of the batch in the log
     */
    record Acknowledged(long baseOffset, long logAppendTimeMs, long logStartOffset) implements AppendReply {}

    /**
     * The batch is refused.
     *
     * @param logStartOffset where the log begins, or {@link #NONE}. A producer uses it to tell deleted records from
     *     lost ones.
     * @param message the reason in words, or null
     * @param faults the faulty records, when single records are the reason
     */
    record Refused(ErrorCode error, long logStartOffset, String message, List<RecordFault> faults)
            implements AppendReply {
        public Refused(ErrorCode error, long logStartOffset) {
            this(error, logStartOffset, null, List.of());
        }

        static Refused by(PartitionLog log, ErrorCode error) {
            return new Refused(error, tellsLogStart(error) ? log.logStartOffset() : NONE);
        }

        /** Adds the reason if the budget has refused the batch. Kafka gives none with the log's other errors. */
        Refused withReasonOf(StageResult rejected) {
            return error == ErrorCode.POLICY_VIOLATION
                    ? new Refused(error, logStartOffset, rejected.message(), faults)
                    : this;
        }

        /** Adds the faulty records. The reply has a reason in words only if there are some. */
        Refused withFaultsOf(Admission.Refused batch) {
            // Kafka gives a reason only with faults. It never refuses a batch for a schema that it cannot look up.
            boolean hasMessage = !batch.faults().isEmpty() || batch.error() == ErrorCode.NOT_ENOUGH_REPLICAS;
            return hasMessage ? new Refused(error, logStartOffset, batch.reason(), batch.faults()) : this;
        }
    }

    /** Receives the reply to a batch. */
    interface Receiver extends Consumer<AppendReply> {
        /**
         * True if the batch has been answered. Then do not append it any more, because its memory may have been
         * released.
         */
        boolean isAnswered();

        /**
         * The batch is written and waits for followers, maybe for long. The receiver may now release its memory. Not
         * called for a batch that is answered right after it was written.
         */
        default void written() {}
    }

    static AppendReply refused(ErrorCode error) {
        return new Refused(error, NONE);
    }

    /** True if a refusal with this error carries the log start offset, as in Kafka. */
    static boolean tellsLogStart(ErrorCode error) {
        return switch (error) {
            case UNKNOWN_TOPIC_OR_PARTITION,
                    UNKNOWN_TOPIC_ID,
                    NOT_LEADER_OR_FOLLOWER,
                    MESSAGE_TOO_LARGE,
                    RECORD_LIST_TOO_LARGE,
                    CORRUPT_MESSAGE,
                    KAFKA_STORAGE_ERROR,
                    UNSUPPORTED_COMPRESSION_TYPE -> false;
            default -> true;
        };
    }
}
