package io.ottla.broker.data.partition;

import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of a partition in a {@link PartitionTable}.
 *
 * <pre>
 *   (nothing)      ──first request─────► Opening
 *   any but Online ──log opened────────► Online
 *   any            ──log failed────────► Offline
 *   any            ──partition deleted─► (nothing)
 * </pre>
 */
sealed interface Hosted {
    /** The log is being opened in the background; requests wait for it. */
    record Opening(List<PartitionReceiver> waiting) implements Hosted {
        Opening() {
            this(new ArrayList<>());
        }

        void refuse(ErrorCode error) {
            waiting.forEach(receiver -> receiver.missing(error));
        }
    }

    record Online(Partition partition) implements Hosted {}

    /** The partition's data folder failed, its log is damaged, or it needs tiered storage, which is off. */
    record Offline() implements Hosted {}
}
