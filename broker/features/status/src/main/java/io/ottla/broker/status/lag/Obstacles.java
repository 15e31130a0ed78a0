package io.ottla.broker.status.lag;

import io.ottla.broker.coordinator.group.offset.Losses;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the records at which groups keep losing members. The coordinators count the {@link Losses}. This class checks
 * that a record was waiting at the time, since an idle group's offset also stays when its members restart. For use by
 * one thread.
 */
public final class Obstacles {
    /** Each look-up may read a megabyte, but is not repeated while the offset stays. */
    private static final int AGES_OF_ROUND = 32;

    private final BrokerCalls brokers;
    private final LagAges ages;
    private final Map<String, List<Obstacle>> byGroup = new HashMap<>();
    private final Set<Integer> silent = new HashSet<>();
    private long nowMs;

    /** @param losses how often members have left while the group stood at this offset */
    public record Obstacle(TopicPartition partition, long offset, int losses) {
        public static final Comparator<Obstacle> WORST_FIRST =
                Comparator.comparingInt(Obstacle::losses).reversed().thenComparing(Obstacle::partition);
    }

    public Obstacles(BrokerCalls brokers) {
        this.brokers = brokers;
        this.ages = new LagAges(new AskedLeaders(brokers), AGES_OF_ROUND);
    }

    /** Begins a round, and forgets the obstacles of the last one. */
    public void begin(long atMs) {
        nowMs = atMs;
        ages.begin(atMs);
        byGroup.clear();
        silent.clear();
    }

    /** Notes an obstacle if a record has waited during the losses. Without an offset, that is the log's first record. */
    public void check(String group, LedPartition source, long committed, long endOffset, Losses losses) {
        long ageMs = ages.position(group, source, Math.max(0, committed), endOffset)
                .lagMs()
                .orElse(0);
        if (ageMs > 0 && nowMs - ageMs <= losses.sinceMs()) {
            logStart(source)
                    .map(start -> Math.max(start, committed))
                    .filter(offset -> offset < endOffset)
                    .ifPresent(offset -> byGroup.computeIfAbsent(group, unused -> new ArrayList<>())
                            .add(new Obstacle(source.partition(), offset, losses.count())));
        }
    }

    private Optional<Long> logStart(LedPartition source) {
        if (silent.contains(source.leader())) {
            return Optional.empty();
        }
        try {
            var led = Map.of(source.leader(), List.of(source.partition()));
            return Optional.ofNullable(PartitionReads.offsets(brokers, led, PartitionReads.EARLIEST)
                    .get(source.partition()));
        } catch (IOException e) {
            silent.add(source.leader());
            return Optional.empty();
        }
    }

    /** The obstacles of a group. The one with the most losses comes first. */
    public List<Obstacle> of(String group) {
        return byGroup.getOrDefault(group, List.of()).stream()
                .sorted(Obstacle.WORST_FIRST)
                .toList();
    }
}
