package io.ottla.compat.mix;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.mix.Reading.Found;
import io.ottla.compat.mix.Reading.Span;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;

/** In a {@link MixedRun}, reads all logs from beginning to end. {@link Model} then checks the records. */
final class Inspection {
    private static final Duration READ_WITHIN = Duration.ofMinutes(2);

    private final Target target;
    private final History history;
    private final List<LogId> logs;
    private final Map<TopicPartition, Long> ends;

    /**
     * @param ends the logs' current end offsets. A reader of committed records reaches them only after all open
     *     transactions have ended
     */
    Inspection(Target target, History history, List<LogId> logs, Map<TopicPartition, Long> ends) {
        this.target = target;
        this.history = history;
        this.logs = logs;
        this.ends = ends;
    }

    List<Reading> readCommitted() {
        try (Consumer<String, String> consumer = consumer("read_committed")) {
            return read(consumer, true);
        }
    }

    /** Reads all records. Also searches each log for {@code timestampMs}, and reports wrong answers. */
    List<Reading> readAll(long timestampMs) {
        try (Consumer<String, String> consumer = consumer("read_uncommitted")) {
            Map<TopicPartition, Long> times = new HashMap<>();
            ends.keySet().forEach(partition -> times.put(partition, timestampMs));
            Map<TopicPartition, OffsetAndTimestamp> answers = consumer.offsetsForTimes(times);
            List<Reading> readings = read(consumer, false);
            for (Reading reading : readings) {
                OffsetAndTimestamp answer = answers.get(reading.log().partition());
                // Kafka searches one segment only, and finds nothing if its later records are before the log's start.
                boolean mayFindNothing = target.kind() == TargetKind.REFERENCE && reading.from() > 0;
                if (answer != null || !mayFindNothing) {
                    TimeSearchCheck.anomaly(reading, timestampMs, answer).ifPresent(history::report);
                }
            }
            return readings;
        }
    }

    private Consumer<String, String> consumer(String isolation) {
        return Clients.consumer(
                target,
                Map.of("isolation.level", isolation, "auto.offset.reset", "earliest", "max.poll.records", 5_000));
    }

    private List<Reading> read(Consumer<String, String> consumer, boolean committed) {
        long beganNanos = history.nowNanos();
        consumer.assign(ends.keySet());
        consumer.seekToBeginning(ends.keySet());
        Map<TopicPartition, Long> starts = positions(consumer);
        Map<TopicPartition, List<Found>> found = new HashMap<>();
        ends.keySet().forEach(partition -> found.put(partition, new ArrayList<>()));
        Await.until(
                READ_WITHIN,
                () -> "a reader of " + (committed ? "committed" : "all") + " records to come to " + ends + "; it is at "
                        + positions(consumer),
                () -> {
                    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                        if (record.offset() < ends.get(partition)) {
                            found.get(partition).add(new Found(record.offset(), Content.of(record)));
                        }
                    }
                    return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
                });
        Span span = new Span(beganNanos, history.nowNanos());
        List<Reading> readings = new ArrayList<>();
        for (LogId log : logs) {
            TopicPartition partition = log.partition();
            long from = starts.get(partition);
            readings.add(new Reading(log, committed, from, ends.get(partition), span, found.get(partition)));
        }
        return readings;
    }

    private Map<TopicPartition, Long> positions(Consumer<String, String> consumer) {
        Map<TopicPartition, Long> positions = new HashMap<>();
        ends.keySet().forEach(partition -> positions.put(partition, consumer.position(partition)));
        return positions;
    }
}
