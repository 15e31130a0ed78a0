package io.ottla.bench.compare;

import io.ottla.bench.load.BrokerClient;
import io.ottla.bench.load.KeyedBatches;
import io.ottla.bench.proc.ProcessUsage;
import io.ottla.compat.process.Target;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;

/**
 * Measures the starts of a broker with very many partitions that all have records: after a clean stop, and after {@code
 * kill -9}. The partitions are created once for all rounds. Between its turns, the broker is stopped.
 */
final class RestartsStep implements Step {
    private static final String TOPIC = "many";

    /** Before a kill, one in so many partitions gets new records. */
    private static final int WRITTEN_EVERY = 100;

    private final int partitions;
    private final Turn.Setup filled = this::fill;
    private final KeyedBatches batches = new KeyedBatches(1_000, 10, 100);

    RestartsStep(int partitions) {
        this.partitions = partitions;
    }

    private Target fill(Turn turn) throws IOException, InterruptedException {
        Target target = turn.fresh();
        Brokers.start(target);
        try (BrokerClient client = Brokers.client(target)) {
            write(client, client.topic(TOPIC, topic(turn).partitions(), Map.of()), 1);
        }
        target.stop();
        return target;
    }

    @Override
    public Map<Measure, Double> measure(Turn turn) throws IOException, InterruptedException {
        Target target = turn.broker(filled);
        BrokerClient.Topic topic = topic(turn);
        Map<Measure, Double> values = new EnumMap<>(Measure.class);
        try {
            Start clean = start(target, topic);
            values.put(Measure.CLEAN_FIRST_RECORD_S, clean.firstRecordSeconds());
            values.put(Measure.CLEAN_RESTART_S, clean.allAnswerSeconds());
            values.put(Measure.RESIDENT_MIB, ProcessUsage.of(target.pid()).residentKib() / 1024.0);
            try (BrokerClient client = Brokers.client(target)) {
                write(client, topic, WRITTEN_EVERY);
            }
            target.kill();
            Start killed = start(target, topic);
            values.put(Measure.KILLED_FIRST_RECORD_S, killed.firstRecordSeconds());
            values.put(Measure.KILLED_RESTART_S, killed.allAnswerSeconds());
            return values;
        } finally {
            target.stop();
        }
    }

    /** The requests of this step name the topic, and so need no id. */
    private BrokerClient.Topic topic(Turn turn) {
        return new BrokerClient.Topic(
                TOPIC, Uuid.ZERO, partitions / turn.scale().divisor());
    }

    private void write(BrokerClient client, BrokerClient.Topic topic, int every) {
        for (int partition = 0; partition < topic.partitions(); partition += every) {
            client.append(topic, partition, batches.next());
        }
    }

    /** The times from the start of the process. */
    private record Start(double firstRecordSeconds, double allAnswerSeconds) {}

    private Start start(Target target, BrokerClient.Topic topic) throws InterruptedException {
        long startNanos = System.nanoTime();
        target.launch();
        Brokers.await(target, client -> client.append(topic, topic.partitions() / 2, batches.next()));
        long firstNanos = System.nanoTime();
        Brokers.await(target, client -> client.awaitLeaders(TOPIC, topic.partitions()));
        return new Start((firstNanos - startNanos) / 1e9, (System.nanoTime() - startNanos) / 1e9);
    }
}
