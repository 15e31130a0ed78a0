package io.ottla.controller.decide;

import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.ProducerIdsRecord;
import java.util.List;
import java.util.Optional;

/**
 * Controller command: reserves a block of producer ids for a broker. No id is ever given out twice.
 *
 * <p>Each block begins after a gap of random length. A producer keeps its id when its cluster is wiped, restored or set
 * back to a copy. If that cluster gave out the same id, the producer's records would be dropped as duplicates.
 */
public record AllocateProducerIds(int brokerId, long brokerEpoch) implements Command<AllocateProducerIds.Block> {
    static final int BLOCK_SIZE = 1000;

    /** Gaps end here. That leaves 2^52 more ids that a double holds exactly, as JavaScript needs. */
    private static final long GAPS_END = 1L << 52;

    /** A gap takes at most this part of the ids up to {@link #GAPS_END}. So the first gaps have up to 2^32 ids. */
    private static final long GAP_SHARE = 1L << 20;

    /** The ids {@code first} to {@code first + count - 1}. */
    public record Block(long first, int count) {}

    /** The longest gap before a block, if {@code nextProducerId} is the first free id. Later gaps are no longer. */
    public static long gapMax(long nextProducerId) {
        return Math.max(0, GAPS_END - nextProducerId) / GAP_SHARE;
    }

    @Override
    public Decision<Block> decide(DecisionInput input) {
        Optional<ApiError> stale = BrokerEpochs.check(brokerId, brokerEpoch, input.image());
        if (stale.isPresent()) {
            return new Decision.Rejected<>(stale.get());
        }
        long free = input.image().nextProducerId();
        long first = free + input.random().nextLong(gapMax(free) + 1);
        if (first > Long.MAX_VALUE - BLOCK_SIZE) {
            return Decision.reject(
                    ErrorCode.UNKNOWN_SERVER_ERROR,
                    "Exhausted all producerIds as the next block's end producerId has exceeded the int64 type limit");
        }
        ProducerIdsRecord record = new ProducerIdsRecord()
                .brokerId(brokerId)
                .brokerEpoch(brokerEpoch)
                .nextProducerId(first + BLOCK_SIZE);
        return Decision.atomic(List.of(new VersionedRecord(record, 0)), new Block(first, BLOCK_SIZE));
    }
}
