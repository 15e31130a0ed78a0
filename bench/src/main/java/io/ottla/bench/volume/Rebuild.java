package io.ottla.bench.volume;

import io.ottla.bench.proc.ProcessUsage;
import io.ottla.bench.volume.Report.Unit;
import java.io.IOException;
import java.util.List;

/** Node 1 gets an empty disk. During the copy, all partitions change their leader twice, and the node is killed once. */
record Rebuild(AgedNodes nodes, Report report) implements Trial {
    private static final long RESIDENT_BYTES_MAX = 400_000_000;

    @Override
    public void run() throws IOException, InterruptedException {
        nodes.emptyDisk(1);
        nodes.awaitOut(1);
        changeLeaders(0);
        long dataBytes = nodes.dataBytes(2);
        long bytesBefore = nodes.bytesReceived(1);
        nodes.start(List.of(1));
        awaitCopied(dataBytes / 5);
        changeLeaders(1);
        awaitCopied(dataBytes * 2 / 5);
        long peakBytes = residentPeakBytes(1);
        nodes.node(1).kill();
        report.note("copied at the kill", Unit.BYTES, nodes.dataBytes(1));
        nodes.start(List.of(1));
        awaitCopied(dataBytes * 3 / 5);
        changeLeaders(2);
        report.happens(
                "all in sync, from the last election",
                nodes.time(() -> nodes.outOfSync(AgedNodes.IDS).isEmpty()));
        report.atMost("network", Unit.BYTES, nodes.bytesReceived(1) - bytesBefore, dataBytes * 12 / 10);
        report.atMost(
                "peak resident memory", Unit.BYTES, Math.max(peakBytes, residentPeakBytes(1)), RESIDENT_BYTES_MAX);
        report.note(
                "that of the other nodes, since their start",
                Unit.BYTES,
                Math.max(residentPeakBytes(2), residentPeakBytes(3)));
    }

    private void changeLeaders(int turn) throws InterruptedException {
        nodes.leaders().elect(nodes.partitions(), partition -> 2 + (partition.partition() + turn) % 2);
    }

    private void awaitCopied(long bytes) throws InterruptedException {
        nodes.await("a copy of " + Unit.BYTES.show(bytes), () -> {
            if (!nodes.node(1).isRunning()) {
                throw new IllegalStateException("node 1 has ended by itself");
            }
            return nodes.dataBytes(1) >= bytes;
        });
    }

    private long residentPeakBytes(int id) {
        return ProcessUsage.of(nodes.node(id).pid()).residentPeakKib() * 1024;
    }
}
