package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Sends records without waiting for their answers, so that several requests are under way in a failover. */
final class IdempotentWriter implements Workload {
    /** Of the tiered topic, for the share group that keeps their order. */
    private static final int KEYS = 50;

    private final Stage stage;

    IdempotentWriter(Stage stage) {
        this.stage = stage;
        stage.lasting(Topic.PLAIN);
        stage.lasting(Topic.TIERED);
    }

    @Override
    public void live(Life life) throws InterruptedException {
        try (Sender sender = new Sender(stage, life.client(), settings(life))) {
            while (life.goesOnAfter(500)) {
                TopicPartition log = life.pick(Topic.WRITTEN);
                for (int left = life.random().nextInt(1, 20); left > 0; left--) {
                    long key = log.topic().equals(Topic.TIERED.name())
                            ? life.random().nextInt(KEYS)
                            : Event.NONE;
                    var unused = sender.send(log, key, false, Event.NONE).thenRun(life::progressed);
                }
            }
        }
    }

    private Map<String, Object> settings(Life life) {
        if (!stage.acks().equals("all")) {
            // Without idempotence, a retry would double or reorder records.
            return Map.of("acks", stage.acks(), "enable.idempotence", false, "retries", 0);
        }
        // A short delivery timeout gives unknown outcomes. It needs a single request under way: if a batch gets an
        // error
        // just after its deadline, the Java producer sends the later ones again with a new epoch, and so doubles them.
        return life.oneIn(2)
                ? Map.of("delivery.timeout.ms", 6_000, "max.in.flight.requests.per.connection", 1)
                : Map.of();
    }
}
