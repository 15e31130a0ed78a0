package io.ottla.bench.volume;

import io.ottla.bench.aged.AgedTopic;
import io.ottla.bench.proc.ProcessUsage;
import io.ottla.bench.volume.Report.Unit;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A shorter retention deletes all segments of a log, and then of one with ten times as many: 50,000 from 10 GB on. */
record MassExpiry(AgedNodes nodes, Report report) implements Trial {
    private static final int SEGMENTS_MAX = 50_000;
    private static final int DATA_BYTES_PER_SEGMENT = 200_000;
    private static final int FILES_OF_AN_EMPTY_LOG = 15;
    private static final Duration QUIET = Duration.ofSeconds(4);

    @Override
    public void run() throws IOException, InterruptedException {
        int few = (int) Math.min(SEGMENTS_MAX, nodes.topics().size().bytes() / DATA_BYTES_PER_SEGMENT) / 10;
        long fewCpuMs = expire(few);
        report.note(few + " segments: CPU", Unit.MILLISECONDS, fewCpuMs);
        report.atMost(10 * few + " segments: CPU", Unit.MILLISECONDS, expire(10 * few), 12 * fewCpuMs);
    }

    /** Returns the CPU time of all nodes until the files are gone, less what they use in as much time afterwards. */
    private long expire(int segments) throws IOException, InterruptedException {
        AgedTopic topic = nodes.topics().ofSegments(segments);
        nodes.add(List.of(topic));
        nodes.configure(topic, "file.delete.delay.ms", 1_000);
        // The nodes have just started. They load their groups, and compile the way of a write.
        try (Probe warmUp = new Probe(nodes, nodes.topics().events().partitions())) {
            Thread.sleep(QUIET.multipliedBy(2));
            warmUp.end();
        }
        try (Probe others = new Probe(nodes, nodes.topics().events().partitions())) {
            long beganNanos = System.nanoTime();
            long beforeMs = cpuMs();
            nodes.configure(topic, "retention.ms", Duration.ofDays(7).toMillis());
            for (int id : AgedNodes.IDS) {
                ReplicaFiles replica = nodes.replica(id, topic.partitions().getFirst());
                nodes.await(
                        "node " + id + " to delete the segments",
                        () -> !replica.hasMoreFilesThan(FILES_OF_AN_EMPTY_LOG));
            }
            long afterMs = cpuMs();
            long tookNanos = System.nanoTime() - beganNanos;
            Thread.sleep(QUIET);
            long usualMs = (cpuMs() - afterMs) * tookNanos / QUIET.toNanos();
            Probe.Result result = others.end();
            report.atMost(
                    segments + " segments: longest wait of other writes",
                    Unit.MILLISECONDS,
                    result.longestWaitMs(),
                    1_000);
            report.atMost(segments + " segments: failed writes", Unit.COUNT, result.failures(), 0);
            report.note(segments + " segments: CPU with all other work", Unit.MILLISECONDS, afterMs - beforeMs);
            return afterMs - beforeMs - usualMs;
        }
    }

    private long cpuMs() {
        return ProcessUsage.of(
                        AgedNodes.IDS.stream().map(id -> nodes.node(id).pid()).toList())
                .cpuMs();
    }
}
