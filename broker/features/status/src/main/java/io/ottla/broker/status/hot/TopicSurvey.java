package io.ottla.broker.status.hot;

import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.data.traffic.Volume;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.controller.image.ConfigResource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Examines one topic, in the order of these methods. Offsets do not tell the size of records, so it first reads a little
 * of many partitions. Then it keeps the busiest, and reads more of them.
 */
final class TopicSurvey {
    private static final int COMPARED_MAX = 64;
    private static final int SHOWN_MAX = 5;

    /** A partition with this share is shown even in an even topic, since it may hold a large key. */
    private static final double LARGE_SHARE = 0.3;

    private final Inquiry inquiry;
    private final TopicWrites writes;
    private final Map<LedPartition, Volume> estimates = new HashMap<>();
    private final Map<LedPartition, ClientWatch> watches = new HashMap<>();
    private List<KeySample> samples;

    TopicSurvey(Inquiry inquiry, TopicWrites writes) {
        this.inquiry = inquiry;
        this.writes = writes;
        this.samples = writes.ranges().entrySet().stream()
                .sorted(Comparator.comparingLong(range -> -range.getValue().size()))
                .limit(COMPARED_MAX)
                .map(range -> new KeySample(inquiry, range.getKey(), range.getValue()))
                .filter(KeySample::hasMore)
                .toList();
    }

    void choosePartitions(ReadBudget budget) {
        read(budget, 1);
        Volume total = total();
        List<KeySample> ranked = ranked(total);
        samples = ranked.stream()
                .limit(SHOWN_MAX)
                .filter(sample -> {
                    double share = shareOf(sample, total).larger();
                    return sample == ranked.getFirst() || share >= LARGE_SHARE || isHot(sample, share);
                })
                .toList();
    }

    /** Returns true if a leader has begun to count. */
    boolean watchClients() {
        for (KeySample sample : samples) {
            ClientWatch.begin(inquiry, sample.source()).ifPresent(watch -> watches.put(sample.source(), watch));
        }
        return !watches.isEmpty();
    }

    void readKeys(ReadBudget budget) {
        read(budget, samples.size());
    }

    HotReport.Topic report() {
        Volume total = total();
        List<HotReport.Partition> busiest = ranked(total).stream()
                .map(sample -> describe(sample, shareOf(sample, total)))
                .toList();
        List<String> advice = InternalTopics.contains(writes.name())
                ? List.of()
                : Advice.of(
                        busiest,
                        writes.partitionCount(),
                        isCompacted(busiest.getFirst().leader()));
        return new HotReport.Topic(
                writes.name(),
                writes.partitionCount(),
                writes.spanMs(),
                total.records(),
                total.bytes(),
                busiest,
                advice);
    }

    /** Lets the samples read in turn. The first {@code piecesMin} pieces are read whatever they cost. */
    private void read(ReadBudget budget, int piecesMin) {
        Queue<KeySample> turns = new ArrayDeque<>(samples);
        for (int piece = 0; !turns.isEmpty() && (piece < piecesMin || !budget.isSpent()); piece++) {
            KeySample sample = turns.remove();
            if (sample.hasMore()) {
                sample.readPiece(budget);
                turns.add(sample);
            }
        }
        for (KeySample sample : samples) {
            if (sample.offsetsRead() > 0) {
                double factor = (double) offsetsOf(sample.source()) / sample.offsetsRead();
                estimates.put(sample.source(), sample.keys().total().times(factor));
            }
        }
    }

    private List<KeySample> ranked(Volume total) {
        return samples.stream()
                .sorted(Comparator.comparingDouble(
                        sample -> -shareOf(sample, total).larger()))
                .toList();
    }

    private Share shareOf(KeySample sample, Volume total) {
        return Share.of(estimates.getOrDefault(sample.source(), usualVolume(offsetsOf(sample.source()))), total);
    }

    private boolean isHot(KeySample sample, double share) {
        return sample.isKeyless() ? writes.isHotWithoutKeys(share) : writes.isHot(share);
    }

    private Volume total() {
        long known = estimates.keySet().stream().mapToLong(this::offsetsOf).sum();
        return estimates.values().stream().reduce(usualVolume(writes.offsets() - known), Volume::plus);
    }

    /**
     * The traffic in so many offsets, if their records are like those of the partitions that were read. Only the quieter
     * half counts, since a hot partition may have other sizes, and fewer markers of transactions.
     */
    private Volume usualVolume(long offsets) {
        List<LedPartition> quiet = estimates.keySet().stream()
                .sorted(Comparator.comparingLong(this::offsetsOf).thenComparing(LedPartition::partition))
                .limit(Math.ceilDiv(estimates.size(), 2))
                .toList();
        long known = quiet.stream().mapToLong(this::offsetsOf).sum();
        return quiet.stream()
                .map(estimates::get)
                .reduce(Volume::plus)
                .map(sum -> sum.times((double) offsets / known))
                .orElse(new Volume(offsets, 0));
    }

    private long offsetsOf(LedPartition source) {
        return writes.ranges().get(source).size();
    }

    private HotReport.Partition describe(KeySample sample, Share ofTopic) {
        LedPartition source = sample.source();
        Volume read = sample.keys().total();
        List<HotReport.Key> keys = Share.largest(sample.keys().sums(), read)
                .map(key -> new HotReport.Key(
                        key.getKey().text(),
                        key.getKey().whole(),
                        key.getValue(),
                        key.getValue().times(ofTopic)))
                .toList();
        return new HotReport.Partition(
                source.partition().partition(),
                source.leader(),
                isHot(sample, ofTopic.larger()),
                ofTopic,
                read.records(),
                keys,
                watches.containsKey(source) ? watches.get(source).clients() : List.of());
    }

    /** Also false if the user may not see the topic's settings. */
    private boolean isCompacted(int brokerId) {
        var topic = List.of(ConfigResource.topic(writes.name()));
        return inquiry
                .ask(
                        brokerId,
                        brokers -> Configs.describe(brokers.preferring(brokerId), topic, List.of("cleanup.policy")))
                .orElse(List.of())
                .stream()
                .flatMap(reply -> reply.value().values().values().stream())
                .anyMatch(policy -> policy.contains("compact"));
    }
}
