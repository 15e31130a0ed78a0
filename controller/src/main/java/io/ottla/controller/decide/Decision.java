package io.ottla.controller.decide;

import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.PartitionRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The controller's answer to a {@link Command}: records to write with a reply, or an error. Immutable.
 *
 * @param <R> the type of the reply, which is sent once the records are committed
 */
public sealed interface Decision<R> {

    /** Passes the reply to {@code done}, or the error to {@code refused}. */
    void tell(Consumer<R> done, Consumer<ApiError> refused);

    /**
     * The command is accepted. Without records, the reply is sent as soon as all earlier decisions are committed.
     *
     * @param atomic puts the records into one batch, so that readers see all of them or none
     * @param sessions changes to the sessions of brokers, which are kept in memory and not in the log
     * @param kraftVersion the new level of {@code kraft.version}, or empty for no change. It is not in {@code records}
     */
    record Accepted<R>(
            List<VersionedRecord> records,
            boolean atomic,
            R reply,
            List<SessionChange> sessions,
            Optional<Short> kraftVersion)
            implements Decision<R> {
        public Accepted {
            records = List.copyOf(records);
            sessions = List.copyOf(sessions);
        }

        @Override
        public void tell(Consumer<R> done, Consumer<ApiError> refused) {
            done.accept(reply);
        }
    }

    /** The command is refused and changes nothing. */
    record Rejected<R>(ApiError error) implements Decision<R> {
        @Override
        public void tell(Consumer<R> done, Consumer<ApiError> refused) {
            refused.accept(error);
        }
    }

    /** The highest number of records that a client's command may write atomically. This limits the size of a batch. */
    int ATOMIC_RECORDS_MAX = 10_000;

    ApiError TOO_MANY_RECORDS =
            new ApiError(ErrorCode.POLICY_VIOLATION, "Unable to perform excessively large batch operation.");

    /** Accepts with all records in one batch; refuses when there are more than {@link #ATOMIC_RECORDS_MAX}. */
    static <R> Decision<R> atomic(List<VersionedRecord> records, R reply) {
        return atomic(records, reply, Optional.empty());
    }

    /** Like {@link #atomic(List, Object)}; also sets the level of {@code kraft.version}, if one is given. */
    static <R> Decision<R> atomic(List<VersionedRecord> records, R reply, Optional<Short> kraftVersion) {
        if (records.size() > ATOMIC_RECORDS_MAX) {
            return new Rejected<>(TOO_MANY_RECORDS);
        }
        return new Accepted<>(records, true, reply, List.of(), kraftVersion);
    }

    /**
     * Like {@link #atomic(List, Object)}, for a client's command that may add to the metadata. Refuses it as a whole
     * when the {@link MetadataBudget} has no room for the records.
     *
     * @param validateOnly leaves the records out of the decision
     */
    static <R> Decision<R> ifRoom(List<VersionedRecord> records, R reply, boolean validateOnly, DecisionInput input) {
        return ifRoom(records, records.size(), reply, validateOnly, input);
    }

    private static <R> Decision<R> ifRoom(
            List<VersionedRecord> records, int counted, R reply, boolean validateOnly, DecisionInput input) {
        if (!validateOnly && counted > ATOMIC_RECORDS_MAX) {
            return new Rejected<>(TOO_MANY_RECORDS);
        }
        Optional<ApiError> refusal = input.rules().budget().refusalOf(records, input.image());
        return refusal.isPresent()
                ? new Rejected<>(refusal.get())
                : new Accepted<>(validateOnly ? List.of() : records, true, reply, List.of(), Optional.empty());
    }

    /**
     * Like {@link #ifRoom(List, Object, boolean, DecisionInput)}, for a restore or a promotion. The client cannot divide
     * the records for the partitions of a topic, so only the size of a batch limits those.
     */
    static <R> Decision<R> ifRoomForWholeTopics(
            List<VersionedRecord> records, R reply, boolean validateOnly, DecisionInput input) {
        int counted = 0;
        for (VersionedRecord record : records) {
            counted += record.message() instanceof PartitionRecord ? 0 : 1;
        }
        return ifRoom(records, counted, reply, validateOnly, input);
    }

    /** Accepts with records that may become visible one after the other. */
    static <R> Decision<R> of(List<VersionedRecord> records, R reply, SessionChange... sessions) {
        return new Accepted<>(records, false, reply, List.of(sessions), Optional.empty());
    }

    /** Accepts without records. */
    static <R> Decision<R> reply(R reply) {
        return new Accepted<>(List.of(), false, reply, List.of(), Optional.empty());
    }

    static <R> Decision<R> reject(ErrorCode code, String message) {
        return new Rejected<>(new ApiError(code, message));
    }
}
