package io.ottla.broker.status.survey;

import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.status.Quorum;
import io.ottla.wire.message.DescribeQuorumResponse.PartitionData;
import java.io.IOException;
import java.util.Optional;

/**
 * Watches the metadata quorum until each voter has fetched again, and has the records that were committed when the watch
 * began. A single look would miss a voter that has just died.
 */
public record QuorumWatch(Source source, ClientClock clock) {
    private static final long PAUSE_MS = 200;

    public interface Source {
        /** The active controller's view; empty if none answers. */
        Optional<PartitionData> describe() throws IOException;
    }

    /** Looks once, and watches only if a voter's fetch is overdue. A voter that has died within a second goes unnoticed. */
    public Quorum glance(long patienceMs) throws IOException, InterruptedException {
        Optional<PartitionData> answer = source.describe();
        return answer.filter(Quorum::isInDoubt).isPresent()
                ? await(patienceMs)
                : answer.map(Quorum::of).orElse(Quorum.INACTIVE);
    }

    /** Returns as soon as all voters are caught up, and otherwise the quorum at the end of the patience. */
    public Quorum await(long patienceMs) throws IOException, InterruptedException {
        long endMs = clock.steadyMs() + patienceMs;
        Optional<PartitionData> first = Optional.empty();
        while (true) {
            boolean isLast = clock.steadyMs() >= endMs;
            Optional<PartitionData> latest = source.describe();
            first = first.or(() -> latest);
            if (latest.isEmpty() && clock.steadyMs() >= endMs) {
                return Quorum.INACTIVE;
            }
            if (latest.isPresent()) {
                Quorum quorum = Quorum.between(first.orElseThrow(), latest.get());
                if (quorum.away().isEmpty() || isLast) {
                    return quorum;
                }
            }
            clock.sleep(PAUSE_MS);
        }
    }
}
