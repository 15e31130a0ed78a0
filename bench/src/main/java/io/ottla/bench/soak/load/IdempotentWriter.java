package io.ottla.bench.soak.load;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Sends records without waiting for their answers, so that several requests are under way in a failover. */
final class IdempotentWriter implements Workload {
    private final Stage stage;

    IdempotentWriter(Stage stage) {
        this.stage = stage;
        stage.lasting(Topic.PLAIN);
        stage.lasting(Topic.TIERED);
    }

    @Override
    public void live(Life life) throws InterruptedException {
        // A short delivery timeout gives unknown outcomes. Without idempotence, a retry would double or reorder
        // records.
        Map<String, Object> settings = stage.acks().equals("all")
                ? Map.of("delivery.timeout.ms", life.pick(List.of(6_000, 120_000)))
                : Map.of("acks", stage.acks(), "enable.idempotence", false, "retries", 0);
        try (Sender sender = new Sender(stage, life.client(), settings)) {
            while (life.goesOnAfter(500)) {
                TopicPartition log = life.pick(Topic.WRITTEN);
                for (int left = life.random().nextInt(1, 20); left > 0; left--) {
                    var unused = sender.send(log).thenRun(life::progressed);
                }
            }
        }
    }
}
