package io.ottla.broker.observe.console;

import io.ottla.broker.observe.lag.Position;
import io.ottla.storage.TopicPartition;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the offsets at which a group keeps losing members. A record that crashes its consumer looks like this: records
 * wait, members leave again and again, and the committed offset stays. Share groups get past such a record by
 * themselves. For use by one thread.
 */
final class Obstacles {
    /** Longer than the default of {@code max.poll.interval.ms}, after which a consumer that hangs leaves its group. */
    static final long FORGOTTEN_MS = 900_000;

    private static final int LOSSES_MIN = 3;

    private Map<String, Map<TopicPartition, Obstacle>> byGroup = Map.of();

    /** @param losses how often members have left while the group stood at this offset */
    record Obstacle(TopicPartition partition, long offset, int losses, long lastLossMs) {}

    /** Counts the losses since the last call. Forgets the groups that are not given. */
    void compare(long nowMs, Collection<Snapshot.Group> groups, Predicate<String> hasLostMember) {
        Map<String, Map<TopicPartition, Obstacle>> next = new HashMap<>();
        for (Snapshot.Group group : groups) {
            Map<TopicPartition, Obstacle> before = byGroup.getOrDefault(group.name(), Map.of());
            boolean isLoss = !group.isShare() && hasLostMember.test(group.name());
            Map<TopicPartition, Obstacle> now = new TreeMap<>();
            for (Position at : group.positions()) {
                Obstacle known = before.get(at.partition());
                boolean isSame =
                        known != null && known.offset() == at.committed() && nowMs - known.lastLossMs() < FORGOTTEN_MS;
                if (isLoss && hasWaitingRecords(at)) {
                    int losses = isSame ? known.losses() + 1 : 1;
                    now.put(at.partition(), new Obstacle(at.partition(), at.committed(), losses, nowMs));
                } else if (isSame) {
                    now.put(at.partition(), known);
                }
            }
            next.put(group.name(), now);
        }
        byGroup = next;
    }

    /** A lag of the age 0 consists of the markers of transactions. */
    private static boolean hasWaitingRecords(Position at) {
        return at.lag().orElse(0) > 0 && !at.lagMs().equals(OptionalLong.of(0));
    }

    /** The obstacles of a group. The one with the most losses comes first. */
    List<Obstacle> of(String group) {
        return byGroup.getOrDefault(group, Map.of()).values().stream()
                .filter(obstacle -> obstacle.losses() >= LOSSES_MIN)
                .sorted(Comparator.comparingInt(Obstacle::losses).reversed())
                .toList();
    }
}
