package io.ottla.broker.status;

import io.ottla.broker.status.lag.Obstacles.Obstacle;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;

/**
 * What was observed of the consumers of a group. Only these facts may be named as the cause of a lag.
 *
 * @param clients those of the members
 * @param unassigned the topics with waiting records in a partition that no member has
 * @param obstacles the records at which the group keeps losing members, the worst first
 */
public record Readers(
        List<Client> clients,
        boolean isRebalancing,
        SortedSet<String> unassigned,
        Uncommitted uncommitted,
        List<Obstacle> obstacles) {
    public static final Readers UNKNOWN =
            new Readers(List.of(), false, Collections.emptySortedSet(), Uncommitted.NONE, List.of());

    public record Client(String clientId, String host) {}

    /**
     * The partitions with records that a group is to read, and in which it has committed nothing. Its lag there is
     * unknown, since a consumer may have begun at the end.
     *
     * @param records all that these partitions have
     * @param isLate true if one of them is older than {@link ClusterState.Group#LATE_MS}
     */
    public record Uncommitted(int partitions, long records, boolean isLate) {
        public static final Uncommitted NONE = new Uncommitted(0, 0, false);

        public Uncommitted plus(Uncommitted other) {
            return new Uncommitted(partitions + other.partitions, records + other.records, isLate || other.isLate);
        }
    }
}
