package io.ottla.broker.status.lag;

import io.ottla.broker.data.share.HoldUp;
import io.ottla.broker.data.share.QueueFigures;
import io.ottla.broker.data.share.SharePartitions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The work of share groups in the partitions that this broker leads. Kafka's protocol has no request for it. Any thread
 * but a shard may read it.
 *
 * @param shares empty until a share consumer has come
 */
public record OwnQueues(Supplier<Optional<SharePartitions>> shares) {
    public List<HoldUp> holdUpsOf(String groupId) {
        return shares.get().stream()
                .flatMap(used -> used.holdUps().stream())
                .filter(one -> one.groupId().equals(groupId))
                .toList();
    }

    /** @throws IOException when a shard does not answer */
    public List<QueueFigures> read() throws IOException {
        Optional<SharePartitions> used = shares.get();
        return used.isEmpty() ? List.of() : ShardAnswers.await(used.get().figures());
    }
}
