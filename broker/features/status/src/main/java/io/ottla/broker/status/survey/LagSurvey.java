package io.ottla.broker.status.survey;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.ClusterState.Missed;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.lag.AskedLeaders;
import io.ottla.broker.status.lag.LagAges;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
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

    private final List<BrokerVisit.Commits> groups;
    private final long nowMs;
    private final Consumer<Gap> gaps;
    private final Map<Integer, List<Reader>> byLeader = new HashMap<>();

    /** @param backlog the lag of a share group, which its coordinator tells; -1 for other groups */
    private record Reader(String group, LedPartition source, long nextOffset, long backlog) {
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
            return backlog >= 0 || offsets == 1 ? 0 : offsets;
        }

        /** Deleted records wait for nobody. */
        Reader from(Map<TopicPartition, Long> starts) {
            return new Reader(group, source, Math.max(nextOffset, starts.getOrDefault(partition(), 0L)), backlog);
        }
    }

    /**
     * The lag of a group in some partitions.
     *
     * @param missed the offsets between the committed ones and the starts of the logs
     */
    record Lag(String group, long records, Missed missed, boolean isLate) {
        private Lag plus(Lag other) {
            return new Lag(group, records + other.records, missed.plus(other.missed), isLate || other.isLate);
        }
    }

    LagSurvey(List<BrokerVisit.Commits> groups, MetadataResponse metadata, long nowMs, Consumer<Gap> gaps) {
        this.groups = groups;
        this.nowMs = nowMs;
        this.gaps = gaps;
        Map<Uuid, String> names = new HashMap<>();
        Map<TopicPartition, LedPartition> sources = new HashMap<>();
        for (MetadataResponseTopic topic : metadata.topics()) {
            names.put(topic.topicId(), topic.name());
            for (var partition : topic.partitions()) {
                var name = new TopicPartition(topic.name(), partition.partitionIndex());
                sources.put(name, new LedPartition(topic.topicId(), name, partition.leaderId()));
            }
        }
        for (BrokerVisit.Commits commits : groups) {
            if (commits.group().id().equals(BackupMark.GROUP)) {
                // A backup always lags between its runs. It is judged by the age of its point.
                continue;
            }
            for (GroupOffsets.Row row : commits.rows()) {
                boolean isKnown = row.offset().next() >= 0
                        && (row.lag() >= 0 || !commits.group().isShare());
                row.offset()
                        .named(names::get)
                        .map(sources::get)
                        .filter(any -> isKnown)
                        .ifPresent(source -> byLeader.computeIfAbsent(source.leader(), unused -> new ArrayList<>())
                                .add(new Reader(
                                        commits.group().id(),
                                        source,
                                        row.offset().next(),
                                        row.lag())));
            }
        }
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
        Map<String, Lag> lags = new HashMap<>();
        readers.stream()
                .filter(reader -> reader.missed(starts) > 0)
                .forEach(reader -> lags.merge(
                        reader.group(),
                        new Lag(
                                reader.group(),
                                0,
                                new Missed(
                                        reader.missed(starts),
                                        Set.of(reader.partition().topic())),
                                false),
                        Lag::plus));
        for (Reader reader : lagging) {
            long end = ends.get(reader.partition());
            long young = firstYoung.getOrDefault(reader.partition(), reader.nextOffset());
            long old = Math.min(reader.lag(end), (young < 0 ? end : young) - reader.nextOffset());
            boolean isSettled =
                    lags.containsKey(reader.group()) && lags.get(reader.group()).isLate();
            boolean isLate = isSettled
                    || old >= SURELY_RECORDS
                    || (old > 0 && isOld(ages, reader, end))
                    || (old < 0
                            && reader.lag(end) >= SURELY_RECORDS
                            && ageMs(samples, reader, end).orElse(0) >= Group.LATE_MS);
            lags.merge(reader.group(), new Lag(reader.group(), reader.lag(end), Missed.NONE, isLate), Lag::plus);
        }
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

    private static Map<TopicPartition, Long> offsets(BrokerCalls broker, List<Reader> readers, long timestamp)
            throws IOException {
        List<TopicPartition> partitions =
                readers.stream().map(Reader::partition).distinct().toList();
        return PartitionReads.offsetsAt(broker, BrokerCalls.ANY, partitions, timestamp)
                .found();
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
        Map<String, Lag> sums = lags.stream().collect(Collectors.toMap(Lag::group, lag -> lag, Lag::plus));
        return groups.stream()
                .sorted(Comparator.comparing(commits -> commits.group().id()))
                .map(commits -> {
                    Groups.Listed group = commits.group();
                    Lag lag = sums.getOrDefault(group.id(), new Lag(group.id(), 0, Missed.NONE, false));
                    boolean isEmpty = group.state().equalsIgnoreCase("Empty");
                    return new Group(
                            group.id(),
                            group.type(),
                            isEmpty,
                            lag.records(),
                            lag.missed(),
                            lag.isLate(),
                            BackupMark.of(group.id(), commits.rows()));
                })
                .toList();
    }
}
