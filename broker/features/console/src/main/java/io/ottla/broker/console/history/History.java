package io.ottla.broker.console.history;

import io.ottla.broker.status.activity.Activity;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.io.Uuid;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** All series of a console. Its memory does not grow beyond its {@link Limits}. Owned by the {@link Recorder}'s thread. */
final class History {
    private static final int DELETED_TOPICS_MAX = 1_000;

    private final UsageSeries cluster;
    private final Shelf<Uuid, UsageSeries> topics;
    private final LagHistory lags;
    private final TrafficHistory traffic = new TrafficHistory();

    /** The names of deleted topics, each with the tick that has found it gone, the oldest first. */
    private final Map<String, Long> deleted = new LinkedHashMap<>();

    /** The tick of the newest deletion whose name is forgotten. */
    private long forgottenTick = Long.MIN_VALUE;

    private TopicsImage image = TopicsImage.EMPTY;
    private long lastTick;

    /** @param lagsMax a group counts once for each topic that it reads */
    record Limits(int topicsMax, int lagsMax) {
        /** A series takes 1.7 kB, and a topic has three. With the longest names, all together take under 20 MB. */
        static final Limits USUAL = new Limits(1_500, Activity.LAGS_MAX);

        /** Of a heap of 128 MiB, the JVM may report a little less. */
        private static final double USUAL_HEAP_BYTES_MIN = 120 << 20;

        static Limits of(long heapBytes) {
            double share = Math.min(1, heapBytes / USUAL_HEAP_BYTES_MIN);
            return new Limits((int) (USUAL.topicsMax * share), (int) (USUAL.lagsMax * share));
        }
    }

    /**
     * The topics that the sums of the cluster include.
     *
     * @param deleted by name, each with a tick from which on the sums lack it
     * @param forgottenTick the sums before this tick may include further topics
     */
    record Contents(TopicsImage present, Map<String, Long> deleted, long forgottenTick, long lastTick) {}

    History(Limits limits, long firstTick) {
        cluster = new UsageSeries(firstTick);
        topics = new Shelf<>(limits.topicsMax());
        lags = new LagHistory(limits.lagsMax());
        lastTick = firstTick - 1;
    }

    /** @param tick after {@link #lastTick} */
    void add(long tick, Sample sample) {
        lastTick = tick;
        follow(sample.image());
        cluster.put(tick, sample.ofCluster());
        topics.items().forEach((id, series) -> series.put(tick, sample.of(image.topic(id))));
        admit(sample.activeTopics(), true, sample);
        admit(image.all(), false, sample);
        lags.add(tick, sample);
        traffic.add(tick, sample);
    }

    private void admit(Collection<TopicImage> candidates, boolean areActive, Sample sample) {
        for (TopicImage topic : candidates) {
            if (topics.items().containsKey(topic.id())) {
                continue;
            }
            if (!topics.makeRoom(1, areActive, lastTick)) {
                return;
            }
            UsageSeries series = new UsageSeries(lastTick);
            series.put(lastTick, sample.of(topic));
            topics.put(topic.id(), series);
        }
    }

    /** Drops the series of deleted topics. A topic that is created again has another id, and begins a new history. */
    private void follow(TopicsImage next) {
        if (next != image) {
            topics.removeIf((id, series) -> next.topic(id) == null);
            image.all().stream()
                    .filter(topic -> next.topic(topic.id()) == null)
                    .forEach(topic -> noteDeleted(topic.name()));
            image = next;
        }
        deleted.values().removeIf(tick -> lastTick - tick > Range.DAY.ticks());
    }

    private void noteDeleted(String name) {
        deleted.remove(name);
        deleted.put(name, lastTick);
        if (deleted.size() > DELETED_TOPICS_MAX) {
            forgottenTick = deleted.remove(deleted.keySet().iterator().next());
        }
    }

    long lastTick() {
        return lastTick;
    }

    Contents contents() {
        return new Contents(image, Map.copyOf(deleted), forgottenTick, lastTick);
    }

    UsageSeries ofCluster() {
        return cluster;
    }

    /** Leaves out the topics that have no history. */
    List<UsageSeries> ofTopics(Collection<Uuid> ids) {
        return ids.stream().map(topics.items()::get).filter(Objects::nonNull).toList();
    }

    boolean lacksRoomForTopics() {
        return topics.items().size() < image.all().size();
    }

    TrafficHistory traffic() {
        return traffic;
    }

    LagHistory lags() {
        return lags;
    }
}
