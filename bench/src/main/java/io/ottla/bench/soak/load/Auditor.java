package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event.Reached;
import io.ottla.bench.soak.history.Event.Starts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;

/** Reads one log after the other from its start. So it finds records that vanish after the groups have read them. */
final class Auditor implements Workload {
    private final Stage stage;
    private final LongAdder sweeps;
    private int turn;

    Auditor(Stage stage) {
        this.stage = stage;
        sweeps = stage.counter("reads of whole logs");
    }

    @Override
    public void live(Life life) throws InterruptedException {
        List<TopicPartition> logs = logs();
        try (Receiver receiver = new Receiver(stage, life.client(), Map.of())) {
            while (life.goesOnAfter(2_500)) {
                // A log that cannot be read keeps its turn, and so shows as a lack of progress.
                if (sweep(receiver, logs.get(turn % logs.size()))) {
                    turn++;
                    life.progressed();
                }
            }
        }
    }

    /** Reads each log to its end, once all writers have ended. */
    void sweepFinally(String client) {
        try (Receiver receiver = new Receiver(stage, client, Map.of())) {
            for (TopicPartition log : logs()) {
                stage.insist("the transactions in " + log + " to end", () -> isStable(receiver, log));
                stage.insist("the last read of " + log, () -> sweep(receiver, log));
                stage.note(new Reached(client, log.toString(), Long.MAX_VALUE));
            }
        }
    }

    private boolean isStable(Receiver receiver, TopicPartition log) throws ExecutionException, InterruptedException {
        long highWatermark = stage.admin()
                .listOffsets(Map.of(log, OffsetSpec.latest()))
                .partitionResult(log)
                .get()
                .offset();
        return receiver.consumer().endOffsets(List.of(log)).get(log) >= highWatermark;
    }

    private List<TopicPartition> logs() {
        return stage.lastingTopics().stream()
                .filter(topic -> !topic.isCompacted())
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    /** Returns false if retention has overtaken the reader. */
    private boolean sweep(Receiver receiver, TopicPartition log) {
        receiver.consumer().assign(List.of(log));
        long start = receiver.consumer().beginningOffsets(List.of(log)).get(log);
        stage.note(new Starts(log.toString(), start));
        try {
            receiver.read(
                    log, "", start, receiver.consumer().endOffsets(List.of(log)).get(log));
        } catch (OffsetOutOfRangeException overtaken) {
            return false;
        }
        sweeps.increment();
        return true;
    }
}
