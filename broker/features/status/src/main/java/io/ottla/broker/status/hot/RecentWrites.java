package io.ottla.broker.status.hot;

import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the offsets that topics have gained lately. It watches the ends of their partitions, which works whatever
 * timestamps the producers set. If a topic gains too few records to judge, it looks back by timestamps.
 */
final class RecentWrites {
    private static final long WATCH_MS = 2_000;
    private static final double SPAN_RATIO_MAX = 1.25;
    private static final long ENOUGH_RECORDS = 200;

    /** The longest comes first, so that idle topics drop out after one question. */
    private static final List<Long> LOOKS_BACK_MS = List.of(600_000L, 60_000L, 10_000L);

    private static final long CLOCK_ERROR_MS = 60_000;

    private final Inquiry inquiry;
    private final ClientClock time;

    /** @param answeredMs the time of each leader's answer */
    private record Round(Map<TopicPartition, Long> offsets, Map<Integer, Long> answeredMs) {}

    private record Watch(Round starts, Round ends) {
        /** The times between the two answers of each leader. */
        LongSummaryStatistics spansMs() {
            return ends.answeredMs().entrySet().stream()
                    .mapToLong(end -> end.getValue() - starts.answeredMs().get(end.getKey()))
                    .summaryStatistics();
        }

        boolean isEven() {
            return spansMs().getMax() <= SPAN_RATIO_MAX * spansMs().getMin();
        }
    }

    RecentWrites(Inquiry inquiry, ClientClock time) {
        this.inquiry = inquiry;
        this.time = time;
    }

    /** Leaves out the topics without traffic. */
    List<TopicWrites> of(List<MetadataResponseTopic> topics) throws InterruptedException {
        List<TopicWrites> watched = watch(topics);
        Map<String, TopicWrites> longer = lookBack(watched.stream()
                .filter(topic -> topic.offsets() < ENOUGH_RECORDS)
                .toList());
        return watched.stream()
                .map(topic -> longer.getOrDefault(topic.name(), topic))
                .filter(topic -> topic.offsets() > 0)
                .toList();
    }

    private List<TopicWrites> watch(List<MetadataResponseTopic> topics) throws InterruptedException {
        List<LedPartition> all =
                topics.stream().flatMap(topic -> led(topic).stream()).toList();
        // The first question opens the connections. Their logins would give each leader another span of time.
        ask(all, PartitionReads.LATEST);
        Watch watch = watchEvenly(all);
        Map<TopicPartition, Long> starts = watch.starts().offsets();
        Map<TopicPartition, Long> ends = watch.ends().offsets();
        long spanMs = Math.max(1, (long) watch.spansMs().getAverage());

        List<TopicWrites> writes = new ArrayList<>();
        int missing = 0;
        for (MetadataResponseTopic topic : topics) {
            Map<LedPartition, OffsetRange> ranges = new LinkedHashMap<>();
            for (LedPartition source : led(topic)) {
                TopicPartition name = source.partition();
                if (starts.containsKey(name) && ends.containsKey(name)) {
                    ranges.put(source, new OffsetRange(starts.get(name), ends.get(name)));
                }
            }
            missing += topic.partitions().size() - ranges.size();
            writes.add(new TopicWrites(topic.name(), topic.partitions().size(), spanMs, ranges));
        }
        if (missing > 0) {
            inquiry.note("Partitions left out, because their leader is missing or has just changed: " + missing + ".");
        }
        return writes;
    }

    /** A stall gives some leaders more time to gain records, so that their partitions would look hot. */
    private Watch watchEvenly(List<LedPartition> all) throws InterruptedException {
        Watch first = watchOnce(all);
        Watch last = first.isEven() ? first : watchOnce(all);
        if (!last.isEven()) {
            inquiry.note("Some brokers responded late, so the shares of partitions may be wrong. Ask again.");
        }
        return last;
    }

    private Watch watchOnce(List<LedPartition> all) throws InterruptedException {
        long startMs = time.steadyMs();
        Round starts = ask(all, PartitionReads.LATEST);
        time.sleep(startMs + WATCH_MS - time.steadyMs());
        return new Watch(starts, ask(all, PartitionReads.LATEST));
    }

    /** Finds, for each topic, the shortest span that has enough records, or else all recent ones. */
    private Map<String, TopicWrites> lookBack(List<TopicWrites> quiet) {
        long nowMs = time.nowMs();
        Map<String, TopicWrites> found = new HashMap<>();
        List<TopicWrites> open = quiet;
        for (long spanMs : LOOKS_BACK_MS) {
            Map<TopicPartition, Long> starts =
                    ask(partitionsOf(open), nowMs - spanMs).offsets();
            List<TopicWrites> stillOpen = new ArrayList<>();
            for (TopicWrites topic : open) {
                TopicWrites inSpan = topic.since(spanMs, starts);
                long wanted =
                        Math.clamp(found.getOrDefault(topic.name(), inSpan).offsets(), 1, ENOUGH_RECORDS);
                if (inSpan.offsets() >= wanted) {
                    found.put(topic.name(), inSpan);
                    stillOpen.add(topic);
                }
            }
            open = stillOpen;
        }
        // One record from the future makes all records after it look recent.
        ask(partitionsOf(found.values()), nowMs + CLOCK_ERROR_MS)
                .offsets()
                .keySet()
                .forEach(name -> found.remove(name.topic()));
        return found;
    }

    /** Leaves out the partitions that have no such offset, or give no answer. */
    private Round ask(List<LedPartition> partitions, long timestamp) {
        Map<Integer, List<TopicPartition>> leaders = new TreeMap<>();
        for (LedPartition source : partitions) {
            leaders.computeIfAbsent(source.leader(), unused -> new ArrayList<>())
                    .add(source.partition());
        }
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Map<Integer, Long> answeredMs = new HashMap<>();
        leaders.forEach((leader, led) -> inquiry.ask(
                        leader, brokers -> PartitionReads.offsetsAt(brokers, leader, led, timestamp))
                .ifPresent(answer -> {
                    offsets.putAll(answer.found());
                    answeredMs.put(leader, time.steadyMs());
                }));
        offsets.values().removeIf(offset -> offset < 0);
        return new Round(offsets, answeredMs);
    }

    private static List<LedPartition> partitionsOf(Collection<TopicWrites> topics) {
        return topics.stream()
                .flatMap(topic -> topic.ranges().keySet().stream())
                .toList();
    }

    private static List<LedPartition> led(MetadataResponseTopic topic) {
        return topic.partitions().stream()
                .filter(partition -> partition.leaderId() >= 0)
                .map(partition -> new LedPartition(
                        topic.topicId(),
                        new TopicPartition(topic.name(), partition.partitionIndex()),
                        partition.leaderId()))
                .toList();
    }
}
