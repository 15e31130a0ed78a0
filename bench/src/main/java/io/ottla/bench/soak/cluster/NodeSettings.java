package io.ottla.bench.soak.cluster;

import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;

/** The settings of each node. All that expires or rolls does so within minutes, so that a run reaches a steady state. */
final class NodeSettings {
    private static final String ALL = """
            min.insync.replicas=2
            default.replication.factor=3
            auto.create.topics.enable=false
            replica.lag.time.max.ms=10000
            leader.imbalance.check.interval.seconds=15
            ottla.scrub.interval.ms=60000
            ottla.tombstone.hold.ms=10000

            log.roll.ms=15000
            log.retention.check.interval.ms=2000
            log.segment.delete.delay.ms=5000
            log.cleaner.backoff.ms=2000
            log.cleaner.delete.retention.ms=60000
            producer.id.expiration.ms=300000
            producer.id.expiration.check.interval.ms=10000
            remote.log.manager.task.interval.ms=5000

            metadata.log.segment.ms=30000
            metadata.log.max.snapshot.interval.ms=30000
            metadata.max.retention.ms=60000

            offsets.topic.replication.factor=3
            offsets.topic.num.partitions=3
            offsets.retention.minutes=5
            offsets.retention.check.interval.ms=10000
            group.consumer.min.session.timeout.ms=10000
            group.consumer.session.timeout.ms=10000
            group.consumer.min.heartbeat.interval.ms=1000
            group.consumer.heartbeat.interval.ms=1000
            group.streams.min.session.timeout.ms=10000
            group.streams.session.timeout.ms=10000
            group.streams.min.heartbeat.interval.ms=1000
            group.streams.heartbeat.interval.ms=1000
            group.share.min.session.timeout.ms=10000
            group.share.session.timeout.ms=10000
            group.share.min.heartbeat.interval.ms=1000
            group.share.heartbeat.interval.ms=1000
            group.share.record.lock.duration.ms=15000
            group.share.delivery.count.limit=10
            share.coordinator.state.topic.num.partitions=3
            share.coordinator.state.topic.prune.interval.ms=10000
            share.coordinator.snapshot.update.records.per.snapshot=100
            share.coordinator.cold.partition.snapshot.interval.ms=30000

            transaction.state.log.replication.factor=3
            transaction.state.log.min.isr=2
            transaction.state.log.num.partitions=3
            transaction.abort.timed.out.transaction.cleanup.interval.ms=5000
            """;

    private NodeSettings() {}

    static TargetSettings addTo(TargetSettings node, boolean isSteady, int cores) {
        // The JVM counts direct memory only with this option, since Netty allocates past Java's buffer pools.
        String options = "JDK_JAVA_OPTIONS=-XX:NativeMemoryTracking=summary";
        options += " -XX:ActiveProcessorCount=" + cores;
        if (!isSteady) {
            // A process that lives for a minute would spend a third of its CPU time in the second compiler.
            options += " -XX:TieredStopAtLevel=1";
        }
        TargetSettings settings = node.at(node.network().withVariables(options));
        settings = settings.with(HttpsPort.OF_REGISTRY, settings.host() + ":" + FreePorts.pick());
        settings = settings.with(HttpsPort.OF_REST_PROXY, settings.host() + ":" + FreePorts.pick());
        for (String line : ALL.lines().filter(line -> !line.isEmpty()).toList()) {
            String[] keyAndValue = line.split("=", 2);
            settings = settings.with(keyAndValue[0], keyAndValue[1]);
        }
        return Metrics.opened(settings.with(
                "rsm.config.storage.root", Node.mountPoint(settings).toString()));
    }
}
