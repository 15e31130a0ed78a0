package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.fetchsession.FetchTarget;
import io.ottla.broker.data.partition.ProgressWaits;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import java.util.HashSet;
import java.util.Set;

/**
 * Remembers the reads from disk that fetches have begun without waiting for them, so that each runs once. Owned by the
 * shard of their partitions.
 *
 * <p>Records may still be cold after their load, as next to damage, or when memory is short. Fetches then wait for the
 * disk, so that fresh partitions cannot starve this one.
 */
final class ColdLoads {
    private static final int LOADS_MAX = 4_096;

    /** The default of {@code max.poll.interval.ms}. A reader that takes longer to return begins another load. */
    private static final long KEPT_MS = 300_000;

    private final ProgressWaits waits;
    private final Set<Load> running = new HashSet<>();
    private final Set<Load> unclaimed = new HashSet<>();
    private boolean hasTimer;

    /** A follower shares no load with other readers, since theirs may be paced. */
    private record Load(int readerId, FetchTarget target, long fetchOffset, int maxBytes) {
        static Load of(ShardFetch reader, FetchPartition asked) {
            return new Load(reader.readerId(), asked.target(), asked.fetchOffset(), asked.maxBytes());
        }
    }

    ColdLoads(ProgressWaits waits) {
        this.waits = waits;
    }

    /** True if a fetch that finds these records cold must wait for them. */
    boolean mustAwait(ShardFetch reader, FetchPartition asked) {
        return running.size() >= LOADS_MAX || unclaimed.contains(Load.of(reader, asked));
    }

    /** Returns false if the same load is running already. */
    boolean begin(ShardFetch reader, FetchPartition asked) {
        return running.add(Load.of(reader, asked));
    }

    boolean isRunning(ShardFetch reader, FetchPartition asked) {
        return running.contains(Load.of(reader, asked));
    }

    /** Notes the end of a load, whatever its result, and wakes the fetches that watch it. */
    void ended(ShardFetch reader, FetchPartition asked, TopicPartition name, ShardTurn turn) {
        if (unclaimed.size() >= LOADS_MAX) {
            unclaimed.clear();
        }
        running.remove(Load.of(reader, asked));
        unclaimed.add(Load.of(reader, asked));
        waits.changed(name, turn);
        if (!hasTimer) {
            hasTimer = true;
            turn.timers().at(turn.nowMs() + KEPT_MS, nowMs -> {
                hasTimer = false;
                unclaimed.clear();
            });
        }
    }

    /** Notes that a fetch has found its records in memory. */
    void claim(ShardFetch reader, FetchPartition asked) {
        if (!unclaimed.isEmpty()) {
            unclaimed.remove(Load.of(reader, asked));
        }
    }
}
