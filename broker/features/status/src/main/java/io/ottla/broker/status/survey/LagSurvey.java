package io.ottla.broker.status.survey;

import io.ottla.broker.coordinator.group.offset.Losses;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.ClusterState.Missed;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Readers;
import io.ottla.broker.status.Readers.Uncommitted;
import io.ottla.broker.status.lag.AskedLeaders;
import io.ottla.broker.status.lag.LagAges;
import io.ottla.broker.status.lag.Obstacles;
import io.ottla.broker.status.lag.Obstacles.Obstacle;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the lag of groups. A leader tells in three requests where its partitions end and start, and where their young records begin.
 * That settles most groups. Only a few old offsets before a group need a closer look, since they may be the markers of
 * transactions.
 */
final class LagSurvey {
    /** So many old offsets are more than markers. */
    private static final long SURELY_RECORDS = 1_000;

    /** One leader is asked for the age of at most this many batches. Each may have a megabyte. */
    private static final int AGES_MAX = 100;

    /** One record from the future makes all later ones look young. So this many of the largest such lags are checked. */
    private static final int SAMPLES_MAX = 10;

    private final List<Commits> groups;
    private final long nowMs;
    private final Consumer<Gap> gaps;
    private final Map<Integer, List<Reader>> byLeader = new HashMap<>();
    private final Map<Uuid, String> names = new HashMap<>();
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private final Map<TopicPartition, LedPartition> sources = new HashMap<>();

    /** @param backlog the lag of a share group, which its coordinator tells; -1 for other groups */
    private record Reader(String group, LedPartition source, long nextOffset, long backlog, Standing standing) {
        TopicPartition partition() {
            return source.partition();
        }

        long lag(long endOffset) {
            return backlog >= 0 ? backlog : Math.max(0, endOffset - nextOffset);
        }

        /**
         * A share group's start follows the log's start by itself. A single offset is usually no record, but the marker
         * of the last transaction that the group has read.
         */
        long missed(Map<TopicPartition, Long> starts) {
            long offsets = from(starts).nextOffset - nextOffset;
            return backlog >= 0 || offsets == 1 || !standing.hasCommitted ? 0 : offsets;
        }

        /** Deleted records wait for nobody. */
        Reader from(Map<TopicPartition, Long> starts) {
            return new Reader(
                    group, source, Math.max(nextOffset, starts.getOrDefault(partition(), 0L)), backlog, standing);
        }
    }

    /** @param isUnassigned true if the group has members, and none of them has the partition */
    private record Standing(boolean hasCommitted, boolean isUnassigned, Optional<Losses> losses) {}

    /** The lag of a group in some partitions. Used by one thread at a time. */
    static final class Lag {
        private final String group;
        private final SortedSet<String> unassigned = new TreeSet<>();
        private final List<Obstacle> obstacles = new ArrayList<>();
        private long records;
        private boolean isLate;
        private Missed missed = Missed.NONE;
        private Uncommitted uncommitted = Uncommitted.NONE;

        private Lag(String group) {
            this.group = group;
        }

        /** True if the age of this reader's records would change nothing. */
        private boolean isSettled(Reader reader) {
            return reader.standing.hasCommitted ? isLate : uncommitted.isLate();
        }

        private void add(Reader reader, long waiting, boolean isOld) {
            if (reader.standing.hasCommitted) {
                records += waiting;
                isLate |= isOld;
            } else {
                uncommitted = uncommitted.plus(new Uncommitted(1, waiting, isOld));
            }
            if (reader.standing.isUnassigned) {
                unassigned.add(reader.partition().topic());
            }
        }

        private Lag absorb(Lag other) {
            records += other.records;
            isLate |= other.isLate;
            missed = missed.plus(other.missed);
            uncommitted = uncommitted.plus(other.uncommitted);
            unassigned.addAll(other.unassigned);
            obstacles.addAll(other.obstacles);
            return this;
        }
    }

    LagSurvey(List<Commits> groups, MetadataResponse metadata, long nowMs, Consumer<Gap> gaps) {
        this.groups = groups;
        this.nowMs = nowMs;
        this.gaps = gaps;
        for (MetadataResponseTopic topic : metadata.topics()) {
            names.put(topic.topicId(), topic.name());
            partitionCounts.put(topic.name(), topic.partitions().size());
            LedPartition.allOf(topic).forEach(source -> sources.put(source.partition(), source));
        }
        // A backup always lags between its runs. It is judged by the age of its point.
        groups.stream()
                .filter(commits -> !commits.group().id().equals(BackupMark.GROUP))
                .flatMap(commits -> readersOf(commits).stream())
                .forEach(reader -> byLeader.computeIfAbsent(reader.source().leader(), _ -> new ArrayList<>())
                        .add(reader));
    }

    /** The partitions in which a group has an offset, and those that its consumers ask for. */
    private Collection<Reader> readersOf(Commits commits) {
        Groups.Listed group = commits.group();
        Optional<Set<TopicPartition>> assigned = commits.members()
                .filter(LagSurvey::isStable)
                .map(known -> known.members().stream()
                        .flatMap(member -> member.partitions().stream())
                        .collect(Collectors.toSet()));
        Predicate<TopicPartition> isUnassigned =
                name -> assigned.filter(all -> !all.contains(name)).isPresent();
        Map<TopicPartition, Reader> readers = new LinkedHashMap<>();
        // A row with losses follows the plain row of its partition, and replaces it.
        for (GroupOffsets.Row row : commits.rows()) {
            long next = row.offset().next();
            Optional<Losses> losses = Losses.in(row.fields());
            boolean isKnown = group.isShare() ? next >= 0 && row.lag() >= 0 : next >= 0 || losses.isPresent();
            row.offset()
                    .named(names::get)
                    .map(sources::get)
                    .filter(_ -> isKnown)
                    .ifPresent(source -> {
                        var standing = new Standing(next >= 0, isUnassigned.test(source.partition()), losses);
                        readers.put(
                                source.partition(),
                                new Reader(group.id(), source, Math.max(0, next), row.lag(), standing));
                    });
        }
        commits.members().filter(_ -> !group.isShare()).stream()
                .flatMap(known -> known.wantedPartitions(topic -> partitionCounts.getOrDefault(topic, 0)))
                .filter(sources::containsKey)
                .forEach(name -> readers.computeIfAbsent(
                        name,
                        _ -> new Reader(
                                group.id(),
                                sources.get(name),
                                0,
                                -1,
                                new Standing(false, isUnassigned.test(name), Optional.empty()))));
        return readers.values();
    }

    private static boolean isStable(GroupMembers.Group group) {
        return group.state().equalsIgnoreCase("Stable");
    }

    boolean needs(int leader) {
        return byLeader.containsKey(leader);
    }

    /** Returns the lags in the partitions of one leader. Several threads may call this at once. */
    Collection<Lag> at(int leader, BrokerCalls broker) throws IOException {
        List<Reader> readers = byLeader.get(leader);
        Map<TopicPartition, Long> ends = offsets(broker, readers, PartitionReads.LATEST);
        Map<TopicPartition, Long> starts = offsets(broker, lagging(readers.stream(), ends), PartitionReads.EARLIEST);
        List<Reader> lagging = lagging(readers.stream().map(one -> one.from(starts)), ends);
        Map<TopicPartition, Long> firstYoung = offsets(broker, lagging, nowMs - Group.LATE_MS);
        LagAges ages = new LagAges(new AskedLeaders(broker), AGES_MAX);
        LagAges samples = new LagAges(new AskedLeaders(broker), SAMPLES_MAX);
        ages.begin(nowMs);
        samples.begin(nowMs);
        Obstacles obstacles = new Obstacles(broker);
        obstacles.begin(nowMs);
        Map<String, Lag> lags = new HashMap<>();
        for (Reader reader : readers) {
            if (reader.missed(starts) > 0) {
                Lag lag = lags.computeIfAbsent(reader.group(), Lag::new);
                lag.missed = lag.missed.plus(new Missed(
                        reader.missed(starts), Set.of(reader.partition().topic())));
            }
        }
        for (Reader reader : lagging) {
            Lag lag = lags.computeIfAbsent(reader.group(), Lag::new);
            long end = ends.get(reader.partition());
            long young = firstYoung.getOrDefault(reader.partition(), reader.nextOffset());
            long old = Math.min(reader.lag(end), (young < 0 ? end : young) - reader.nextOffset());
            boolean isLate = lag.isSettled(reader)
                    || old >= SURELY_RECORDS
                    || (old > 0 && isOld(ages, reader, end))
                    || (old < 0
                            && reader.lag(end) >= SURELY_RECORDS
                            && ageMs(samples, reader, end).orElse(0) >= Group.LATE_MS);
            lag.add(reader, reader.lag(end), isLate);
            reader.standing()
                    .losses()
                    .ifPresent(losses ->
                            obstacles.check(reader.group(), reader.source(), reader.nextOffset(), end, losses));
        }
        lags.values().forEach(lag -> lag.obstacles.addAll(obstacles.of(lag.group)));
        return lags.values();
    }

    /** Returns the largest lag first. */
    private static List<Reader> lagging(Stream<Reader> readers, Map<TopicPartition, Long> ends) {
        return readers.filter(one -> ends.containsKey(one.partition()) && one.lag(ends.get(one.partition())) > 0)
                .sorted(Comparator.comparingLong(one -> -one.lag(ends.get(one.partition()))))
                .toList();
    }

    private static OptionalLong ageMs(LagAges ages, Reader reader, long endOffset) {
        return ages.position(reader.group(), reader.source(), reader.nextOffset(), endOffset)
                .lagMs();
    }

    private Map<TopicPartition, Long> offsets(BrokerCalls broker, List<Reader> readers, long timestamp)
            throws IOException {
        List<TopicPartition> partitions =
                readers.stream().map(Reader::partition).distinct().toList();
        var offsets = PartitionReads.offsetsAt(broker, BrokerCalls.ANY, partitions, timestamp);
        if (!offsets.refusedTopics().isEmpty()) {
            gaps.accept(Survey.TOPICS_REFUSED);
        }
        return offsets.found();
    }

    private boolean isOld(LagAges ages, Reader reader, long endOffset) {
        OptionalLong ageMs = ageMs(ages, reader, endOffset);
        if (ageMs.isEmpty()) {
            gaps.accept(new Gap(
                    Gap.Part.GROUPS, "the age of some small lags. They are too many, or need Read on the topic."));
        }
        return ageMs.orElse(0) >= Group.LATE_MS;
    }

    /** Sums up the answers of the leaders. */
    List<Group> groups(List<Lag> lags) {
        Map<String, Lag> sums =
                lags.stream().collect(Collectors.toMap(lag -> lag.group, lag -> lag, Lag::absorb, HashMap::new));
        return groups.stream()
                .sorted(Comparator.comparing(commits -> commits.group().id()))
                .map(commits ->
                        group(commits, sums.computeIfAbsent(commits.group().id(), Lag::new)))
                .toList();
    }

    private static Group group(Commits commits, Lag lag) {
        Groups.Listed group = commits.group();
        List<Readers.Client> clients = commits.members().stream()
                .flatMap(known -> known.members().stream())
                .map(member -> new Readers.Client(member.clientId(), member.host()))
                .toList();
        var readers = new Readers(
                clients,
                !clients.isEmpty() && !isStable(commits.members().orElseThrow()),
                lag.unassigned,
                lag.uncommitted,
                lag.obstacles.stream().sorted(Obstacle.WORST_FIRST).toList());
        return new Group(
                group.id(),
                group.type(),
                group.isEmpty(),
                lag.records,
                lag.missed,
                lag.isLate,
                BackupMark.of(group.id(), commits.rows()),
                readers);
    }
}
