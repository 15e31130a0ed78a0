package io.ottla.bench.soak.load;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Creates a topic, writes to it, reads it in a new group, and deletes it. The names come again, so a broker that keeps
 * something of a deleted topic shows it. Their cycle is longer than any fault, which keeps stale metadata out.
 */
final class PassingTopics implements Workload {
    private static final int NAMES = 16;
    private static final int RECORDS_IN_EACH_LOG = 5;

    private final Stage stage;
    private final LongAdder topics;
    private int number;

    PassingTopics(Stage stage) {
        this.stage = stage;
        topics = stage.counter("topics created and deleted");
    }

    @Override
    public void live(Life life) throws InterruptedException {
        while (life.goesOnAfter(6_000)) {
            // A creation that has timed out may arrive after the deletion. So a name always has the same partitions.
            Topic topic = new Topic("passing" + number % NAMES, 1 + number % NAMES % 3, Map.of());
            String suffix = "#" + number++;
            stage.create(topic, suffix);
            Map<TopicPartition, Long> ends = write(topic, suffix, life.client() + suffix);
            stage.insist("the records of " + topic.name(), () -> read(ends, suffix, life.client()));
            stage.insist(
                    "the deletion of " + topic.name(),
                    UnknownTopicOrPartitionException.class,
                    admin -> admin.deleteTopics(List.of(topic.name())).all());
            topics.increment();
            life.progressed();
        }
    }

    /** Returns the offset after the last acknowledged record of each log that has one. */
    private Map<TopicPartition, Long> write(Topic topic, String suffix, String client) {
        Map<TopicPartition, Long> ends = new ConcurrentHashMap<>();
        try (Sender sender = new Sender(stage, client, Map.of())) {
            sender.setLogSuffix(suffix);
            for (TopicPartition log : topic.partitions()) {
                for (int i = 0; i < RECORDS_IN_EACH_LOG; i++) {
                    var unused = sender.send(log).thenAccept(offset -> ends.merge(log, offset + 1, Math::max));
                }
            }
            sender.producer().flush();
        }
        return ends;
    }

    private boolean read(Map<TopicPartition, Long> ends, String suffix, String client) {
        try (Receiver receiver = new Receiver(stage, client, Map.of("group.id", "passing" + suffix))) {
            ends.forEach((log, end) -> receiver.read(log, suffix, 0, end));
            // The brokers have to forget this group by themselves.
            receiver.consumer().commitSync();
        }
        return true;
    }
}
