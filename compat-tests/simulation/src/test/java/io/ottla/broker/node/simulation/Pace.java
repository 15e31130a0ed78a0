package io.ottla.broker.node.simulation;

/** The timeouts of a simulated cluster and of its clients. */
enum Pace {
    /** Short timeouts, so that many faults meet each other within a few seconds. */
    HURRIED(10, 250, 30, """
            broker.heartbeat.interval.ms=100
            broker.session.timeout.ms=400
            controller.quorum.election.timeout.ms=100
            controller.quorum.fetch.timeout.ms=300
            controller.quorum.request.timeout.ms=300
            replica.lag.time.max.ms=200
            replica.fetch.wait.max.ms=50
            replica.fetch.backoff.ms=40
            replica.socket.timeout.ms=150
            replica.high.watermark.checkpoint.interval.ms=900
            log.flush.offset.checkpoint.interval.ms=1300
            request.timeout.ms=400
            offsets.commit.timeout.ms=400
            share.coordinator.write.timeout.ms=400
            share.coordinator.snapshot.update.records.per.snapshot=10
            share.coordinator.cold.partition.snapshot.interval.ms=700
            share.coordinator.state.topic.prune.interval.ms=500
            transaction.abort.timed.out.transaction.cleanup.interval.ms=100
            metadata.log.max.record.bytes.between.snapshots=6000
            ottla.scrub.interval.ms=1500
            ottla.tombstone.hold.ms=1000
            offsets.retention.check.interval.ms=300
            producer.id.expiration.check.interval.ms=300
            transaction.remove.expired.transaction.cleanup.interval.ms=300
            """),

    /** The product's own timeouts, for which the times of recovery are stated. */
    USUAL(200, 1_500, 500, """
            transaction.abort.timed.out.transaction.cleanup.interval.ms=1000
            ottla.scrub.interval.ms=6000
            ottla.tombstone.hold.ms=8000
            """);

    /** The longest time between two steps. Each client sends one request in a step at most. */
    final int stepMs;

    final int requestTimeoutMs;
    final int fetchWaitMs;
    final String settings;

    Pace(int stepMs, int requestTimeoutMs, int fetchWaitMs, String settings) {
        this.stepMs = stepMs;
        this.requestTimeoutMs = requestTimeoutMs;
        this.fetchWaitMs = fetchWaitMs;
        this.settings = settings;
    }
}
