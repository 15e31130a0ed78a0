package io.ottla.broker.status;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Work;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.refusal.Tally;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts about a cluster at one time, as far as a user may see them. Immutable.
 *
 * @param brokers all that are registered, by rising id
 * @param quorum empty if it is unknown
 * @param topics in the order of their names
 * @param transactions those that are open
 */
public record ClusterState(
        long takenAtMs,
        String clusterId,
        List<Broker> brokers,
        Optional<Quorum> quorum,
        List<Topic> topics,
        List<Group> groups,
        List<Transaction> transactions,
        Durability durability,
        List<Gap> gaps,
        Owners owners) {

    public Stream<Partition> partitions() {
        return topics.stream().flatMap(topic -> topic.partitions().stream());
    }

    public Optional<Broker> broker(int id) {
        return brokers.stream().filter(broker -> broker.id() == id).findFirst();
    }

    /** Replaces the signs of one broker. Its console has newer ones, also for users who may not describe the cluster. */
    public ClusterState withSigns(int brokerId, List<Sign> signs) {
        List<Broker> renewed = brokers.stream()
                .map(one -> one.id() == brokerId ? one.withSigns(signs) : one)
                .toList();
        return new ClusterState(
                takenAtMs, clusterId, renewed, quorum, topics, groups, transactions, durability, gaps, owners);
    }

    /** Replaces the refusals of one broker, which has surveyed the cluster without a connection to itself. */
    public ClusterState withRefusals(int brokerId, List<Tally> refusals) {
        List<Broker> renewed = brokers.stream()
                .map(one -> one.id() == brokerId ? one.withRefusals(refusals) : one)
                .toList();
        return new ClusterState(
                takenAtMs, clusterId, renewed, quorum, topics, groups, transactions, durability, gaps, owners);
    }

    /** This state without the keys of records, and without details of refusals, which may quote records or logins. */
    public ClusterState withoutKeys() {
        List<Broker> blank = brokers.stream().map(Broker::withoutContent).toList();
        return new ClusterState(
                takenAtMs,
                clusterId,
                blank,
                quorum.map(Quorum::withoutDetails),
                topics,
                groups,
                transactions,
                durability,
                gaps,
                owners);
    }

    /** The refusals of the active controller. There are none if it is also a broker, which tells them itself. */
    public List<Tally> refusalsOfController() {
        return quorum.filter(active -> broker(active.activeId()).isEmpty())
                .map(Quorum::refusals)
                .orElse(List.of());
    }

    /** The ids of the brokers that serve clients. */
    public Set<Integer> runningIds() {
        return brokers.stream()
                .filter(Broker::isRunning)
                .map(Broker::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The words of a broker about its disk that hangs. Others pass them on, since it may not answer itself. */
    public Optional<String> hangOf(int id) {
        return witnesses()
                .flatMap(broker -> broker.signAbout(id, Sign.Type.DISK_HANGS).stream())
                .map(Sign::detail)
                .findFirst();
    }

    /** The brokers of each rack, by its name. */
    public SortedMap<String, List<Broker>> racks() {
        return brokers.stream()
                .filter(broker -> broker.rack().isPresent())
                .collect(Collectors.groupingBy(broker -> broker.rack().get(), TreeMap::new, Collectors.toList()));
    }

    /** The ids of the brokers and dedicated controllers of each rack, by its name. */
    public SortedMap<String, SortedSet<Integer>> nodesByRack() {
        SortedMap<String, SortedSet<Integer>> nodes = new TreeMap<>();
        BiConsumer<Integer, Optional<String>> add = (id, rack) -> rack.ifPresent(
                name -> nodes.computeIfAbsent(name, any -> new TreeSet<>()).add(id));
        brokers.forEach(broker -> add.accept(broker.id(), broker.rack()));
        quorum.ifPresent(known -> known.voters().forEach(voter -> add.accept(voter.id(), voter.rack())));
        return nodes;
    }

    /** The brokers that say that they cannot reach this one. A fenced broker is no witness, since it may be cut off. */
    public List<Broker> missing(int id) {
        return witnesses()
                .filter(broker -> broker.presence() != Presence.DOWN)
                .filter(broker -> broker.signAbout(id, Sign.Type.UNREACHED).isPresent())
                .toList();
    }

    /** The rules ask about each broker in turn, and most brokers have no sign. */
    private Stream<Broker> witnesses() {
        return brokers.stream().filter(broker -> !broker.signs().isEmpty());
    }

    public boolean seesAllTopics() {
        return gaps.stream().noneMatch(gap -> gap.part() == Gap.Part.CLUSTER || gap.part() == Gap.Part.TOPICS);
    }

    public enum Presence {
        RUNNING,
        /** The controller has fenced it. */
        DOWN,
        /** The controller counts on it, but it gives no answer. */
        SILENT
    }

    /**
     * @param address empty if it is unknown
     * @param silence empty if it has answered at that address, or was not asked
     * @param isCordoned true if it is known to take no new replicas
     * @param refusals the clients that it has lately refused
     */
    public record Broker(
            int id,
            String address,
            Presence presence,
            Optional<Silence> silence,
            List<Folder> folders,
            List<Sign> signs,
            Optional<String> rack,
            boolean isCordoned,
            List<Tally> refusals) {
        /** A broker without a rack, a cordon or refusals. */
        public Broker(
                int id,
                String address,
                Presence presence,
                Optional<Silence> silence,
                List<Folder> folders,
                List<Sign> signs) {
            this(id, address, presence, silence, folders, signs, Optional.empty(), false, List.of());
        }

        public boolean isRunning() {
            return presence == Presence.RUNNING;
        }

        public List<Work> work() {
            return signs.stream().flatMap(sign -> Work.in(sign).stream()).toList();
        }

        /** This broker with further work. */
        public Broker with(List<Work> more) {
            return withSigns(Stream.concat(signs.stream(), more.stream().map(Work::toSign))
                    .toList());
        }

        private Broker withSigns(List<Sign> others) {
            return new Broker(id, address, presence, silence, folders, others, rack, isCordoned, refusals);
        }

        private Broker withRefusals(List<Tally> others) {
            return new Broker(id, address, presence, silence, folders, signs, rack, isCordoned, others);
        }

        private Broker withoutContent() {
            List<Sign> blank = signs.stream().map(Sign::withoutKey).toList();
            List<Tally> plain = refusals.stream().map(Tally::withoutDetail).toList();
            return new Broker(id, address, presence, silence, folders, blank, rack, isCordoned, plain);
        }

        /** True if it says that an overload, and not the network, keeps it from reaching the other broker. */
        public boolean findsLate(int otherId) {
            return signAbout(otherId, Sign.Type.ANSWERS_LATE).isPresent();
        }

        public boolean shows(Sign.Type type) {
            return signs.stream().anyMatch(sign -> sign.type() == type);
        }

        /** @param type one whose amount is the id of a broker */
        public Optional<Sign> signAbout(int brokerId, Sign.Type type) {
            return signs.stream()
                    .filter(sign -> sign.type() == type && sign.amount() == brokerId)
                    .findFirst();
        }

        /** The time until the volume of a folder is full; empty if it does not fill, or if that is unknown. */
        public OptionalLong fullInMs(Folder folder) {
            return signs.stream()
                    .filter(sign ->
                            sign.type() == Sign.Type.DISK_FILLS && sign.detail().equals(folder.path()))
                    .mapToLong(Sign::amount)
                    .findFirst();
        }
    }

    /**
     * A data folder.
     *
     * @param totalBytes the size of its volume; -1 if it is unknown
     * @param largestTopic empty if it is unknown
     * @param logBytes the size of its logs; -1 if it is unknown
     */
    public record Folder(
            String path, boolean isOnline, long totalBytes, long usableBytes, String largestTopic, long logBytes) {
        public boolean hasSize() {
            return isOnline && totalBytes > 0;
        }

        /** Rounds down. Needs {@link #hasSize}. */
        public int freePercent() {
            return (int) (100.0 * usableBytes / totalBytes);
        }
    }

    public record Topic(String name, boolean isInternal, boolean electsUnclean, List<Partition> partitions) {}

    /**
     * @param leader -1 if there is none
     * @param adding the replicas that a move adds
     * @param removing the replicas that leave at its end
     * @param minInSync the topic's {@code min.insync.replicas}; {@link #UNKNOWN} if it was not read
     */
    public record Partition(
            TopicPartition name,
            int leader,
            List<Integer> replicas,
            List<Integer> inSync,
            List<Integer> adding,
            List<Integer> removing,
            int minInSync) {
        public static final int UNKNOWN = -1;

        public boolean hasLeader() {
            return leader >= 0;
        }

        public Partition withInSync(List<Integer> ids) {
            return new Partition(name, leader, replicas, ids, adding, removing, minInSync);
        }

        /** The replicas once a move has ended, which needs all new ones in sync. The leader stays as it is. */
        public Partition afterMove() {
            List<Integer> target =
                    replicas.stream().filter(id -> !removing.contains(id)).toList();
            List<Integer> synced = target.stream()
                    .filter(id -> inSync.contains(id) || adding.contains(id))
                    .toList();
            return new Partition(name, leader, target, synced, List.of(), List.of(), minInSync);
        }

        /** The number of replicas, without those that a move adds. */
        public int replicationFactor() {
            return replicas.size() - adding.size();
        }

        /** The in-sync replicas that a write with {@code acks=all} needs. No broker demands more than there are. */
        public int needed() {
            return Math.max(1, Math.min(minInSync, replicas.size()));
        }

        /** The replicas that are out of sync, and that no move explains. */
        public List<Integer> behind() {
            return inSync.size() == replicas.size()
                    ? List.of()
                    : replicas.stream()
                            .filter(id -> !inSync.contains(id) && !adding.contains(id))
                            .toList();
        }
    }

    /**
     * @param type as ListGroups names it
     * @param isEmpty true if it is known to have no members
     * @param lag the number of records that it is known not to have committed, and can still read
     * @param missed the offsets that were deleted before the group committed them
     * @param isLate true if one of these is older than {@link #LATE_MS}
     * @param backup the newest point, if this is the group of backups
     */
    public record Group(
            String id,
            String type,
            boolean isEmpty,
            long lag,
            Missed missed,
            boolean isLate,
            Optional<BackupMark> backup,
            Readers readers) {
        /** Healthy clients commit at least twice in this time, with the defaults of consumers and of Kafka Streams. */
        public static final long LATE_MS = 60_000;

        public Group(String id, String type, boolean isEmpty, long lag, boolean isLate) {
            this(id, type, isEmpty, lag, Missed.NONE, isLate, Optional.empty(), Readers.UNKNOWN);
        }

        /** The lag as Kafka's tools count it: from the committed offsets to the ends of the logs. */
        public long wholeLag() {
            return lag + missed.offsets();
        }
    }

    /** @param topics the topics that have these offsets */
    public record Missed(long offsets, Set<String> topics) {
        public static final Missed NONE = new Missed(0, Set.of());

        public Missed plus(Missed other) {
            if (offsets == 0 || other.offsets == 0) {
                return offsets == 0 ? other : this;
            }
            Set<String> all = new TreeSet<>(topics);
            all.addAll(other.topics);
            return new Missed(offsets + other.offsets, all);
        }
    }

    /** @param isEnding true if its outcome is decided, and it waits for its markers */
    public record Transaction(String id, long ageMs, boolean isEnding) {}
}
