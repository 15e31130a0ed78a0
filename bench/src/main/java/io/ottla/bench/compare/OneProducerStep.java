package io.ottla.bench.compare;

import io.ottla.bench.load.BrokerClient;
import io.ottla.bench.proc.ProcessUsage;
import io.ottla.bench.transactions.ProducerLoop;
import io.ottla.bench.transactions.ProducerLoop.Pass;
import io.ottla.compat.accidents.SlowWrites;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * One Java producer with {@code acks=all} on a single node. No replication hides the wait for the disk here.
 *
 * @param syncTime zero for the real disk
 */
record OneProducerStep(Pass pass, Map<String, String> topicSettings, Duration syncTime) implements Step {
    private static final String TOPIC = "alone";
    private static final Pass SINGLE_SEND = new Pass(1, 100, 1, false);
    private static final Duration CLOUD_SYNC = Duration.ofMillis(2);
    private static final Duration MEASURED = Duration.ofSeconds(10);
    private static final double NANOS_PER_MS = 1e6;

    private static final Turn.Setup FOR_SLOW_SYNCS = turn -> {
        Target target = turn.freshForSlowSyncs();
        Brokers.start(target);
        return target;
    };

    static Case[] cases() {
        Row noSlower = Row.of(Measure.P50_MS, 1);
        Case withoutWait = new OneProducerStep(SINGLE_SEND, Map.of("ottla.acks.all.flush.enable", "false"), CLOUD_SYNC)
                .asCase("fsync of 2 ms, no wait", Row.of(Measure.P50_MS))
                .without(Role.REFERENCE)
                .without(Role.FORMER);
        return new Case[] {
            onRealDisk(SINGLE_SEND).asCase("a single send", noSlower),
            onRealDisk(new Pass(10_000, 1_000, 1, false)).asCase("one partition", Row.of(Measure.RECORDS_PER_S, 1)),
            onRealDisk(Pass.transactionOf(10)).asCase("a transaction of ten", noSlower),
            withoutWait,
            new OneProducerStep(SINGLE_SEND, Map.of(), CLOUD_SYNC)
                    .asCase("fsync of 2 ms", Row.of(Measure.P50_MS))
                    .without(Role.REFERENCE)
                    .without(Role.FORMER)
                    .grownFrom(withoutWait.name())
        };
    }

    private static OneProducerStep onRealDisk(Pass pass) {
        return new OneProducerStep(pass, Map.of(), Duration.ZERO);
    }

    private Case asCase(String name, Row first) {
        List<Row> rows = List.of(first, Row.of(Measure.CPU_US_PER_RECORD));
        return new Case("one producer, " + name, Case.When.BY_NAME, this, rows);
    }

    @Override
    public Map<Measure, Double> measure(Turn turn) throws IOException, InterruptedException {
        Target target = syncTime.isZero() ? turn.broker() : turn.broker(FOR_SLOW_SYNCS);
        try (BrokerClient client = Brokers.client(target)) {
            BrokerClient.Topic topic = client.topic(TOPIC, pass.partitions(), topicSettings);
            ProducerLoop loop = new ProducerLoop(target.bootstrap(), TOPIC, pass);
            try {
                Thread.sleep(turn.warmUpOf(pass.toString()));
                try (var _ =
                        syncTime.isZero() ? null : SlowWrites.begin(target.settings(), target.dataFolder(), syncTime)) {
                    return sample(target, loop, turn.scale().measuredOr(MEASURED));
                }
            } finally {
                loop.end();
                client.delete(topic);
                Turn.awaitDeletion(target, TOPIC);
            }
        }
    }

    private Map<Measure, Double> sample(Target target, ProducerLoop loop, Duration time) throws InterruptedException {
        loop.takeLatencies();
        ProcessUsage before = ProcessUsage.of(target.pid());
        Thread.sleep(time);
        Histogram latencies = loop.takeLatencies();
        double cpuMs = ProcessUsage.of(target.pid()).cpuMs() - before.cpuMs();
        double records = (double) latencies.getTotalCount() * pass.records();
        if (records == 0) {
            throw new IllegalStateException("no record was acknowledged within " + time);
        }
        return Map.of(
                Measure.P50_MS, latencies.getValueAtPercentile(50) / NANOS_PER_MS,
                Measure.RECORDS_PER_S, records * 1e3 / time.toMillis(),
                Measure.CPU_US_PER_RECORD, cpuMs * 1e3 / records);
    }
}
