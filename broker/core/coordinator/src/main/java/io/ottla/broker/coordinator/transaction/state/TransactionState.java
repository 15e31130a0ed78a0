package io.ottla.broker.coordinator.transaction.state;

import java.util.Arrays;
import java.util.Optional;

/**
 * The states of a transactional id, each with the states that may come before it. "At rest" stands for {@code EMPTY},
 * {@code COMPLETE_COMMIT} and {@code COMPLETE_ABORT}, in which no transaction is open.
 *
 * <pre>
 *   EMPTY            ◄── (created); at rest, by InitProducerId
 *   ONGOING          ◄── at rest, when the first partitions are added; ONGOING, when more are added
 *   PREPARE_COMMIT   ◄── ONGOING
 *   PREPARE_ABORT    ◄── ONGOING; at rest, by an abort without a transaction (transaction.version 2)
 *   COMPLETE_COMMIT  ◄── PREPARE_COMMIT, when all markers are written
 *   COMPLETE_ABORT   ◄── PREPARE_ABORT, when all markers are written
 * </pre>
 *
 * <p>An id at rest expires when it is not used for long. Its record is then replaced by a tombstone.
 *
 * <p>No id is ever in {@code DEAD} or {@code PREPARE_EPOCH_FENCE}. Kafka has these states, so tools may ask for them.
 * A record with the first is read as a tombstone, and one with the second as {@code ONGOING}, until its abort.
 * As in Kafka, {@code mayFollow} allows {@code DEAD} after a state at rest.
 */
public enum TransactionState {
    EMPTY(0, "Empty"),
    ONGOING(1, "Ongoing"),
    PREPARE_COMMIT(2, "PrepareCommit"),
    PREPARE_ABORT(3, "PrepareAbort"),
    COMPLETE_COMMIT(4, "CompleteCommit"),
    COMPLETE_ABORT(5, "CompleteAbort"),
    DEAD(6, "Dead"),
    PREPARE_EPOCH_FENCE(7, "PrepareEpochFence");

    private final byte id;
    private final String protocolName;

    TransactionState(int id, String protocolName) {
        this.id = (byte) id;
        this.protocolName = protocolName;
    }

    /** The state's number in log records. */
    public byte id() {
        return id;
    }

    /** The state's name in the protocol and in tools. */
    public String protocolName() {
        return protocolName;
    }

    /** The state with this number; empty when there is none. */
    static Optional<TransactionState> find(byte id) {
        return id >= 0 && id < values().length ? Optional.of(values()[id]) : Optional.empty();
    }

    /** The state with this protocol name; empty when there is none. */
    public static Optional<TransactionState> named(String protocolName) {
        return Arrays.stream(values())
                .filter(state -> state.protocolName.equals(protocolName))
                .findFirst();
    }

    /** Tells if the outcome is decided but markers are missing. */
    public boolean isPreparing() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /** Tells if no transaction is open, so that the id may expire or begin a new one. */
    public boolean isAtRest() {
        return switch (this) {
            case EMPTY, COMPLETE_COMMIT, COMPLETE_ABORT -> true;
            case ONGOING, PREPARE_COMMIT, PREPARE_ABORT, DEAD, PREPARE_EPOCH_FENCE -> false;
        };
    }

    boolean mayFollow(TransactionState before) {
        return switch (this) {
            case EMPTY, DEAD -> before.isAtRest();
            case ONGOING -> before == ONGOING || before.isAtRest();
            case PREPARE_COMMIT -> before == ONGOING;
            case PREPARE_ABORT -> before == ONGOING || before.isAtRest();
            case COMPLETE_COMMIT -> before == PREPARE_COMMIT;
            case COMPLETE_ABORT -> before == PREPARE_ABORT;
            case PREPARE_EPOCH_FENCE -> false;
        };
    }
}
