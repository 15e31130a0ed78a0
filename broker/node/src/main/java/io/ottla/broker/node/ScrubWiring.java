package io.ottla.broker.node;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.data.cleaner.LoneDamage;
import io.ottla.broker.data.cleaner.Scrubber;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The search for damaged records, and its metrics.  */
final class ScrubWiring implements BrokerPart {
    /** A single node loads the scrub no sooner, so that its start and a short life cost nothing. */
    private static final long LONE_DELAY_MS = 60_000;

    private final Node node;
    private final Partitions partitions;

    private volatile Scrubber scrubber;
    private volatile LoneDamage lone;
    private volatile boolean stopped;

    ScrubWiring(Node node, Partitions partitions) {
        this.node = node;
        this.partitions = partitions;
    }

    @Override
    public void beforeJoin(ControllerAccess cluster) {
        if (node.settings().controller().quorum().isOpen()) {
            countDamage();
        }
    }

    private void countDamage() {
        Counter findings = node.metrics().counter(MetricName.of("log_damage_found_total"));
        for (Shard shard : partitions.shards()) {
            shard.sendEvenIfFull(
                    turn -> partitions.wiringOf(shard).failures().onDamage((partition, later) -> findings.increment()));
        }
    }

    @Override
    public void afterJoin() {
        if (!node.settings().controller().quorum().isOpen()) {
            lone = new LoneDamage();
            for (Shard shard : partitions.shards()) {
                shard.sendEvenIfFull(turn -> lone.watch(
                        partitions.tableOf(shard), partitions.wiringOf(shard).failures(), turn));
            }
        }
        long intervalMs = node.settings().scrubIntervalMs();
        if (intervalMs <= 0) {
            return;
        }
        node.parts().add("The search for damage", this::stop);
        if (node.settings().controller().quorum().isOpen()) {
            start(intervalMs);
        } else {
            partitions
                    .shards()
                    .getFirst()
                    .sendEvenIfFull(turn -> turn.timers()
                            .at(turn.nowMs() + Math.min(intervalMs, LONE_DELAY_MS), nowMs -> startAlone(intervalMs)));
        }
    }

    private void startAlone(long intervalMs) {
        countDamage();
        start(intervalMs);
    }

    private void start(long intervalMs) {
        scrubber = new Scrubber(partitions, intervalMs, node.metrics());
        if (!stopped) {
            scrubber.start();
        }
    }

    private void stop() {
        stopped = true;
        if (scrubber != null) {
            scrubber.stop();
        }
    }

    @Override
    public List<Sign> signs() {
        List<Sign> signs = new ArrayList<>();
        if (lone != null) {
            lone.byLog()
                    .forEach((name, range) ->
                            signs.add(new Sign(Sign.Type.LONE_LOG_DAMAGED, Optional.of(name), 1, range.toString())));
        }
        return signs;
    }
}
