package io.ottla.tools.encode;

import io.ottla.broker.text.placement.KeyOrder;
import io.ottla.broker.text.placement.Partitioner;

/** Stops a copy before a record that would replace a newer value of its key. */
public final class OrderCheck {
    private final Doubts doubts;
    private KeyOrder order;

    public OrderCheck(Doubts doubts) {
        this.doubts = doubts;
    }

    /**
     * @param key as it is sent
     * @param target the record's new partition, or -1 for that of its key. The order matters only within a partition
     */
    public void check(Draft draft, byte[] key, int target) {
        if (key == null || !draft.isCopy()) {
            return;
        }
        if (order == null) {
            order = new KeyOrder(Runtime.getRuntime().maxMemory());
        }
        Draft.Place place = draft.place().orElseThrow();
        long offset = place.offset().orElseThrow();
        long timestampMs = draft.timestampMs().orElse(0L);
        long fingerprint = Partitioner.fingerprintOf(key) + target;
        if (order.isLate(fingerprint, place.partition(), offset, timestampMs, draft.isTombstone())) {
            doubts.raise(
                    this,
                    () -> "a key may end with an old value, since its record at offset " + offset + " of partition "
                            + place.partition() + " follows one that may be newer; sort the lines by timestamp and"
                            + " offset, or keep partitions apart by --keep-partition");
        }
        order.causeOfMissedKeys()
                .ifPresent(cause -> doubts.raise("the order of further keys cannot be checked, since " + cause));
    }
}
