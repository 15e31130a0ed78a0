package io.ottla.storage.log.append;

import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.producer.AppendVerdict;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.wire.api.ErrorCode;
import java.util.OptionalLong;

/**
 * The verdicts that a damaged replica leaves to a sound one. Its start may have skipped a producer's last batch. It would
 * then refuse the next batch as out of order, or append a retry a second time. Owned by the log's thread.
 */
final class ProducerDoubts {
    /** A damaged leader hands over sooner. If it has no successor, writes must go on. */
    static final long HANDOVER_MS = 10_000;

    private final LogHealth health;
    private final ProducerStateTable producers;
    private OptionalLong firstDeferredMs = OptionalLong.empty();

    ProducerDoubts(LogHealth health, ProducerStateTable producers) {
        this.health = health;
        this.producers = producers;
    }

    /** True if the producer should try again. */
    boolean concern(AppendVerdict verdict, long producerId, long nowMs) {
        return switch (verdict) {
            case AppendVerdict.Duplicate known -> false;
            case AppendVerdict.Rejected rejected -> rejected.error() == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
            case AppendVerdict.Accepted accepted -> mayHideLastBatch(producerId) && mayDefer(nowMs);
        };
    }

    private boolean mayHideLastBatch(long producerId) {
        long endOffset = health.hiddenEndOffset();
        return endOffset > 0
                && producers
                        .producer(producerId)
                        .filter(known -> known.lastOffset() >= endOffset)
                        .isEmpty();
    }

    private boolean mayDefer(long nowMs) {
        if (firstDeferredMs.isEmpty()) {
            firstDeferredMs = OptionalLong.of(nowMs);
        }
        // The clock may have been set back.
        return Math.abs(nowMs - firstDeferredMs.getAsLong()) < HANDOVER_MS;
    }
}
