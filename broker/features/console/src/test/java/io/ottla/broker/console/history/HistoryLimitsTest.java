package io.ottla.broker.console.history;

import static io.ottla.broker.console.history.Reports.image;
import static io.ottla.broker.console.history.Reports.led;
import static io.ottla.broker.console.history.Reports.report;
import static io.ottla.broker.console.history.Reports.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.status.activity.Activity;
import io.ottla.broker.status.activity.Activity.Usage;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.io.Uuid;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the memory of the history, and who gets a place when it is full. */
class HistoryLimitsTest {
    private static final long BYTES_MAX = 20_000_000;

    private static Sample sample(TopicsImage image, Activity report) {
        Sample sample = new Sample(image, List.of(1));
        sample.add(1, report);
        return sample;
    }

    private static List<TopicImage> topics(int count, String prefix) {
        return IntStream.range(0, count)
                .mapToObj(index -> topic(prefix + index, index, 1))
                .toList();
    }

    /** Each topic gets records, and is read by a group of its own. */
    private static Activity busy(List<TopicImage> topics, String groupPrefix) {
        Map<Uuid, Usage> usages = new HashMap<>();
        topics.forEach(topic -> usages.put(topic.id(), led(1_000, 10)));
        List<Activity.Group> groups = topics.stream()
                .map(topic -> new Activity.Group(groupPrefix + topic.name(), true, Map.of(topic.name(), 7L)))
                .toList();
        return report(topics.size(), usages, groups);
    }

    /** The serial collector leaves some garbage in place, except in every fourth collection. */
    private static long usedHeapBytes() {
        long usedBytes = Long.MAX_VALUE;
        for (int collections = 0; collections < 4; collections++) {
            ManagementFactory.getMemoryMXBean().gc();
            usedBytes = Math.min(
                    usedBytes,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return usedBytes;
    }

    private static long heapBytesOf(Supplier<History> filling) {
        long before = usedHeapBytes();
        History history = filling.get();
        try {
            return usedHeapBytes() - before;
        } finally {
            Reference.reachabilityFence(history);
        }
    }

    @Test
    void aDayOfAThousandTopicsAndGroupsTakesUnder20Megabytes() {
        List<TopicImage> topics = topics(1_000, "topic-");
        Sample sample = sample(image(topics), busy(topics, "readers-of-"));

        long bytes = heapBytesOf(() -> {
            History history = new History(History.Limits.USUAL, 1);
            for (long tick = 10; tick <= Range.DAY.ticks(); tick += Range.DAY.ticksOfPoint) {
                history.add(tick, sample);
            }
            assertThat(Series.sum(history.lags().of("readers-of-topic-999").values(), Range.DAY, history.lastTick()))
                    .containsOnly(7.0);
            assertThat(history.lacksRoomForTopics()).isFalse();
            return history;
        });

        assertThat(bytes).isBetween(5_000_000L, BYTES_MAX);
    }

    @Test
    void manyTopicsAndEverNewGroupsWithLongNamesTakeNoMore() {
        List<TopicImage> topics = topics(6_000, "t");
        TopicsImage image = image(topics);

        long bytes = heapBytesOf(() -> {
            History history = new History(History.Limits.USUAL, 1);
            for (int round = 1; round <= 3; round++) {
                history.add(round * 200L, sample(image, busy(topics, "я".repeat(249) + round)));
            }
            assertThat(history.lacksRoomForTopics()).isTrue();
            assertThat(history.lags().lacksRoom()).isTrue();
            return history;
        });

        assertThat(bytes).isBetween(10_000_000L, BYTES_MAX);
    }

    @Test
    void anActiveNewcomerEvictsOnlyWhatHasBeenIdleForAnHour() {
        List<TopicImage> topics = topics(2, "t");
        TopicsImage image = image(topics);
        History history = new History(new History.Limits(1, 1), 1);
        List<Uuid> newcomer = List.of(topics.getLast().id());
        history.add(1, sample(image, busy(topics.subList(0, 1), "of-")));

        history.add(1 + Range.HOUR.ticks(), sample(image, busy(topics.subList(1, 2), "of-")));
        assertThat(history.ofTopics(newcomer)).isEmpty();
        assertThat(history.lags().of("of-t1")).isEmpty();

        history.add(2 + Range.HOUR.ticks(), sample(image, busy(topics.subList(1, 2), "of-")));
        assertThat(history.ofTopics(newcomer)).hasSize(1);
        assertThat(history.ofTopics(List.of(topics.getFirst().id()))).isEmpty();
        assertThat(history.lags().of("of-t1")).hasSize(1);
        assertThat(history.lags().of("of-t0")).isEmpty();
    }
}
