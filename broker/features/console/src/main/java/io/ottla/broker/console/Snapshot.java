package io.ottla.broker.console;

import io.ottla.broker.api.sign.Viewer;
import io.ottla.broker.console.spread.Imbalance;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.status.lag.Obstacles;
import io.ottla.broker.status.lag.Position;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The state of the cluster at one time. Immutable, and shared by all viewers of the console.
 *
 * @param takenAtMs the time of the snapshot, in milliseconds since 1970
 * @param brokers all that are registered, also those that do not run
 * @param topics by name, in order
 * @param groups by name, in order
 * @param unreachable brokers that do not run or did not answer, and why
 * @param groupsMissing the reason why {@code groups} may lack some that the viewer may see; empty if it has all
 * @param sight what the viewer may see of the cluster
 */
record Snapshot(
        long takenAtMs,
        String clusterId,
        List<Broker> brokers,
        Map<String, Topic> topics,
        Map<String, Group> groups,
        List<Folder> folders,
        Map<Integer, String> unreachable,
        String groupsMissing,
        Sight sight) {

    static final Snapshot NONE = none(Sight.ALL);

    /** The snapshot before the first census. */
    static Snapshot none(Sight sight) {
        return new Snapshot(
                0, "", List.of(), Map.of(), Map.of(), List.of(), Map.of(), "the brokers have not responded yet", sight);
    }

    /**
     * The part of the cluster that a viewer may see. All other topics and groups are missing in the snapshot.
     *
     * @param isWhole true if the brokers have no logins, so that nothing is missing
     * @param hasTopics true if no topic is missing
     * @param refused Kafka's reason if the viewer lacks the right to describe the cluster; empty otherwise. The sizes
     *     of topics, the data folders and the traffic are unknown then
     */
    record Sight(boolean isWhole, boolean hasTopics, String refused) {
        static final Sight ALL = new Sight(true, true, "");
        static final Sight WHOLE_CLUSTER = new Sight(false, true, "");
        static final Sight SOME_TOPICS = new Sight(false, false, "");
        static final Sight UNKNOWN = new Sight(false, false, "the broker has not said yet if you may see it");

        static Sight atFirst(ClusterClient.Home home) {
            return home.visitor().isPresent() ? UNKNOWN : ALL;
        }

        boolean hasCluster() {
            return refused.isEmpty();
        }
    }

    /** The rights of the viewer. A snapshot lacks those to read. */
    Viewer viewer(Predicate<String> readsTopic) {
        Predicate<String> seesGroup = name ->
                sight.isWhole() || (groups.containsKey(name) && groups.get(name).members() != null);
        return new Viewer(sight.hasCluster(), topics::containsKey, readsTopic, seesGroup);
    }

    /** A copy in which the topics of {@code newer} replace those of the same names. */
    Snapshot with(Map<String, Topic> newer) {
        Map<String, Topic> all = new TreeMap<>(topics);
        all.putAll(newer);
        return new Snapshot(takenAtMs, clusterId, brokers, all, groups, folders, unreachable, groupsMissing, sight);
    }

    long partitionCount() {
        return topics.values().stream()
                .mapToLong(topic -> topic.partitions().size())
                .sum();
    }

    /** The advertised address of a broker. */
    Optional<PeerAddress> addressOf(int brokerId) {
        return brokers.stream()
                .filter(broker -> broker.id() == brokerId)
                .map(broker -> new PeerAddress(broker.host(), broker.port()))
                .findFirst();
    }

    /** True if the groups that read a topic are known. The viewer may lack the right to describe some groups. */
    boolean hasReaders() {
        return groupsMissing.isEmpty()
                && sight.hasCluster()
                && groups.values().stream().allMatch(group -> group.members() != null);
    }

    /** The groups that keep losing members at an offset. */
    List<Group> stuckGroups() {
        return groups.values().stream()
                .filter(group -> !group.obstacles().isEmpty())
                .toList();
    }

    /** The partitions of each broker, counted. A broker without any is left out. */
    Map<Integer, Load> loads() {
        Map<Integer, Load> loads = new HashMap<>();
        for (Topic topic : topics.values()) {
            for (Partition partition : topic.partitions()) {
                for (int broker : partition.replicas()) {
                    int leads = broker == partition.leader() ? 1 : 0;
                    int behind = partition.inSync().contains(broker) ? 0 : 1;
                    loads.merge(broker, new Load(leads, 1, behind), Load::plus);
                }
            }
        }
        return loads;
    }

    /** Says how the brokers are out of balance. Empty also if some topics are hidden, or a broker is down. */
    Optional<String> imbalance() {
        if (brokers.size() < 2 || !sight.hasTopics() || !unreachable.isEmpty()) {
            return Optional.empty();
        }
        Imbalance imbalance = new Imbalance();
        for (Broker broker : brokers) {
            folders.stream()
                    .filter(folder -> folder.brokerId() == broker.id() && !folder.isCordoned())
                    .findFirst()
                    .ifPresent(folder -> imbalance.addBroker(broker.id(), broker.rack(), folder.leaderSurplus()));
        }
        for (Topic topic : topics.values()) {
            topic.partitions().forEach(partition -> imbalance.addPartition(partition.leader(), partition.replicas()));
        }
        return imbalance.sentence();
    }

    record Broker(int id, String host, int port, String rack) {}

    /**
     * @param leads the partitions that a broker leads
     * @param replicas the partitions of which it has a replica, including those that it leads
     * @param behind its replicas that are not in sync
     */
    record Load(int leads, int replicas, int behind) {
        static final Load NONE = new Load(0, 0, 0);

        private Load plus(Load other) {
            return new Load(leads + other.leads, replicas + other.replicas, behind + other.behind);
        }
    }

    /**
     * A data folder of a broker.
     *
     * @param error the reason why the broker cannot use the folder; null if it can
     * @param isCordoned true if it takes no new replicas
     * @param leaderSurplus the leaders that {@code ottla balance} has given the broker above the mean count, or below it
     */
    record Folder(
            int brokerId,
            String path,
            long totalBytes,
            long usableBytes,
            String error,
            boolean isCordoned,
            int leaderSurplus) {}

    record Topic(String name, Uuid id, boolean isInternal, List<Partition> partitions) {
        /** Negative if it is unknown. */
        long sizeBytes() {
            return partitions.stream().mapToLong(Partition::sizeBytes).sum();
        }

        double recordsPerS() {
            return partitions.stream().mapToDouble(Partition::recordsPerS).sum();
        }

        /** Replaces the end offsets of the partitions in {@code ends}. */
        Topic withEnds(Map<TopicPartition, Long> ends) {
            List<Partition> renewed = new ArrayList<>();
            for (Partition partition : partitions) {
                Long end = ends.get(new TopicPartition(name, partition.index()));
                renewed.add(end == null ? partition : partition.withEndOffset(end));
            }
            return new Topic(name, id, isInternal, List.copyOf(renewed));
        }
    }

    /**
     * @param leader -1 if there is none
     * @param endOffset the offset after the last record that consumers may read; -1 if it is unknown
     * @param sizeBytes the size of the leader's log; -1 if the viewer may not know it
     */
    record Partition(
            int index,
            int leader,
            List<Integer> replicas,
            List<Integer> inSync,
            long endOffset,
            double recordsPerS,
            long sizeBytes) {
        Partition withEndOffset(long newEndOffset) {
            return new Partition(index, leader, replicas, inSync, newEndOffset, recordsPerS, sizeBytes);
        }
    }

    /**
     * @param coordinator the broker that answers for the group
     * @param members null if the viewer may not know them
     * @param lagPerS how fast the lag grows, in records per second; negative if it shrinks. See {@link LagTrends}
     * @param lastChange the last change of its members, in words; empty if the console has seen none
     * @param obstacles the offsets at which it keeps losing members
     */
    record Group(
            String name,
            String type,
            String state,
            int coordinator,
            List<GroupMembers.Member> members,
            List<Position> positions,
            double lagPerS,
            String lastChange,
            List<Obstacles.Obstacle> obstacles) {
        /** A group as its coordinator tells it, before the comparison with earlier answers. */
        Group(Groups.Listed listed, int coordinator, List<GroupMembers.Member> members, List<Position> positions) {
            // Types and states are a few words, which all groups can share.
            this(
                    listed.id(),
                    listed.type().intern(),
                    listed.state().intern(),
                    coordinator,
                    members,
                    positions,
                    0,
                    "",
                    List.of());
        }

        boolean isShare() {
            return type.equalsIgnoreCase("share");
        }

        /** True if the group is known to have no members. */
        boolean isEmpty() {
            return members != null && members.isEmpty();
        }

        OptionalLong lag() {
            return Position.lag(positions);
        }
    }
}
