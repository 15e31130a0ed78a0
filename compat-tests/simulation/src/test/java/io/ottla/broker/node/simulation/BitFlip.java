package io.ottla.broker.node.simulation;

import static io.ottla.broker.node.simulation.ResponseField.BASE_OFFSET;
import static io.ottla.broker.node.simulation.ResponseField.BATCH_EPOCH;
import static io.ottla.broker.node.simulation.ResponseField.DIVERGING_EPOCH;
import static io.ottla.broker.node.simulation.ResponseField.DIVERGING_OFFSET;
import static io.ottla.broker.node.simulation.ResponseField.EPOCH_END;
import static io.ottla.broker.node.simulation.ResponseField.HIGH_WATERMARK;
import static io.ottla.broker.node.simulation.ResponseField.LAST_STABLE_OFFSET;
import static io.ottla.broker.node.simulation.ResponseField.LEADER_EPOCH;
import static io.ottla.broker.node.simulation.ResponseField.LEADER_ID;
import static io.ottla.broker.node.simulation.ResponseField.LISTED_OFFSET;
import static io.ottla.broker.node.simulation.ResponseField.LOG_START;
import static io.ottla.broker.node.simulation.ResponseField.SNAPSHOT_BYTES;
import static io.ottla.broker.node.simulation.ResponseField.SNAPSHOT_ID;
import static io.ottla.broker.node.simulation.ResponseField.SNAPSHOT_POSITION;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The damage that a faulty network card does: it flips one of some bits in one field of one kind of responses. */
record BitFlip(Traffic traffic, ResponseField field, Bits bits) {
    /** The node that gets a response. */
    enum Traffic {
        /** The follower of a partition. */
        REPLICATION,
        /** A voter or an observer of the metadata log. */
        RAFT,
        MIRROR,
        BACKUP
    }

    enum Bits {
        /** The lowest four bits. The result is often a value that a peer could have sent. */
        LOW,
        /** The upper half, with the sign. The result is far from all real values. */
        HIGH;

        int any(int bitsOfField, RandomGenerator random) {
            return this == LOW ? random.nextInt(4) : random.nextInt(bitsOfField / 2, bitsOfField);
        }
    }

    /** The flips that must do no harm. {@code docs/security.md} lists those that a node cannot detect. */
    static List<BitFlip> harmless(Traffic traffic) {
        return switch (traffic) {
            case REPLICATION ->
                flips(
                        traffic,
                        List.of(LOG_START, DIVERGING_EPOCH, DIVERGING_OFFSET, LISTED_OFFSET, EPOCH_END, BASE_OFFSET),
                        List.of(HIGH_WATERMARK, LAST_STABLE_OFFSET, BATCH_EPOCH));
            case RAFT ->
                flips(
                        traffic,
                        List.of(
                                DIVERGING_EPOCH,
                                DIVERGING_OFFSET,
                                BASE_OFFSET,
                                BATCH_EPOCH,
                                LEADER_ID,
                                LEADER_EPOCH,
                                SNAPSHOT_ID,
                                SNAPSHOT_POSITION,
                                SNAPSHOT_BYTES),
                        List.of(HIGH_WATERMARK));
            case MIRROR ->
                flips(
                        traffic,
                        List.of(LOG_START, HIGH_WATERMARK, LISTED_OFFSET, BASE_OFFSET),
                        List.of(LAST_STABLE_OFFSET, BATCH_EPOCH));
            case BACKUP -> flips(traffic, List.of(LISTED_OFFSET), List.of());
        };
    }

    private static List<BitFlip> flips(Traffic traffic, List<ResponseField> inAllBits, List<ResponseField> inHighBits) {
        return Stream.concat(
                        inAllBits.stream().map(field -> new BitFlip(traffic, field, Bits.LOW)),
                        Stream.concat(inAllBits.stream(), inHighBits.stream())
                                .map(field -> new BitFlip(traffic, field, Bits.HIGH)))
                .toList();
    }

    @Override
    public String toString() {
        return traffic + " " + field + " " + bits;
    }
}
