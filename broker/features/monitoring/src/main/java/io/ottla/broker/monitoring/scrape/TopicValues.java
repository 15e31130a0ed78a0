package io.ottla.broker.monitoring.scrape;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Ranking;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.metrics.TopicTraffic.Sums;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Turns the traffic and size of all topics into a limited number of time series. The busiest and the largest topics
 * have series of their own. All other topics share series. For use by one thread.
 *
 * <p>Counters must never fall. So the shared counters grow by the traffic of each topic that has no series of its own,
 * and keep that traffic when the topic gets its own series later.
 */
final class TopicValues {
    /** Stands for all topics without series of their own. No topic can have this name. */
    static final String OTHERS = Ranking.OTHERS;

    /** Traffic of this age counts half when the busiest topics are chosen. */
    private static final double HALF_LIFE_MS = 600_000;

    private final Ranking<String> ranking;
    private Map<String, Topic> before = Map.of();
    private long beforeMs;
    private Sums others = Sums.NONE;

    /**
     * @param sums the traffic so far
     * @param since the traffic between the last two calls of {@code samples}
     * @param recentBytes the traffic so far, weighted by its age
     * @param sizeBytes the size of the partitions that this broker leads
     */
    private record Topic(Sums sums, Sums since, double recentBytes, long sizeBytes) {
        static final Topic NEW = new Topic(Sums.NONE, Sums.NONE, 0, 0);

        Topic next(Sums now, double kept, long size) {
            // The counts of a topic that was deleted and created again begin at 0.
            Sums grown = now.isBelow(sums) ? now : now.minus(sums);
            return new Topic(now, grown, recentBytes * kept + grown.bytes(), size);
        }
    }

    /** @param topicsMax how many of the busiest topics, and how many of the largest, have series of their own */
    TopicValues(int topicsMax) {
        this.ranking = new Ranking<>(topicsMax);
    }

    /**
     * Returns the series.
     *
     * @param traffic the traffic so far, of each topic that has any
     * @param sizes the size of each topic of which this broker leads partitions
     */
    List<Sample> samples(long nowMs, Map<String, Sums> traffic, Map<String, Long> sizes) {
        double kept = Math.pow(0.5, (nowMs - beforeMs) / HALF_LIFE_MS);
        Map<String, Topic> topics = new TreeMap<>();
        sizes.forEach((name, size) -> topics.put(name, Topic.NEW.next(Sums.NONE, 0, size)));
        traffic.forEach((name, sums) ->
                topics.put(name, before.getOrDefault(name, Topic.NEW).next(sums, kept, sizes.getOrDefault(name, 0L))));
        before = topics;
        beforeMs = nowMs;
        return series(topics, ranking.choose(topics, List.of(Topic::recentBytes, Topic::sizeBytes)), sizes);
    }

    private List<Sample> series(Map<String, Topic> topics, Set<String> shown, Map<String, Long> sizes) {
        List<Sample> samples = new ArrayList<>();
        long otherBytes = 0;
        for (Map.Entry<String, Topic> entry : topics.entrySet()) {
            String name = entry.getKey();
            Topic topic = entry.getValue();
            if (!shown.contains(name)) {
                others = others.plus(topic.since);
                otherBytes += topic.sizeBytes;
                continue;
            }
            addTraffic(samples, name, topic.sums);
            // A broker that leads no partition of the topic can still have sent its records, as a follower.
            if (sizes.containsKey(name)) {
                samples.add(size(name, topic.sizeBytes));
            }
        }
        if (shown.size() < topics.size() || others.bytes() > 0) {
            addTraffic(samples, OTHERS, others);
            samples.add(size(OTHERS, otherBytes));
        }
        return samples;
    }

    private static Sample size(String topic, long bytes) {
        return new Sample.Level(MetricName.of("topic_size_bytes", "topic", topic), bytes);
    }

    private static void addTraffic(List<Sample> samples, String topic, Sums sums) {
        samples.add(count("topic_written_records_total", topic, sums.writtenRecords()));
        samples.add(count("topic_written_bytes_total", topic, sums.writtenBytes()));
        samples.add(count("topic_read_bytes_total", topic, sums.readBytes()));
    }

    private static Sample count(String name, String topic, long sum) {
        return new Sample.Count(MetricName.of(name, "topic", topic), sum);
    }
}
