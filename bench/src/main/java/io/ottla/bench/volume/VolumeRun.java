package io.ottla.bench.volume;

import io.ottla.bench.volume.Report.Unit;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Ages one cluster, and lets cases happen to it in turn. A case that fails does not end the run. */
record VolumeRun(AgedNodes nodes, Report report) {
    void run(List<Case> cases) throws InterruptedException {
        if (!attempt(this::found)) {
            return;
        }
        for (Case next : cases) {
            report.begin(next.name());
            attempt(() -> {
                heal();
                next.on(nodes, report).run();
            });
        }
    }

    private void found() throws IOException, InterruptedException {
        nodes.found();
        report.note("records on each node", Unit.BYTES, nodes.dataBytes(1));
    }

    /** Gives node 1 an empty disk if it does not get over the case before. */
    private void heal() throws IOException, InterruptedException {
        try {
            nodes.restore();
        } catch (IllegalStateException | AssertionError stuck) {
            report.happens("healthy after the case before", Optional.empty());
            nodes.emptyDisk(1);
            nodes.restore();
        }
    }

    private boolean attempt(Trial trial) throws InterruptedException {
        long beganNanos = System.nanoTime();
        try {
            trial.run();
            return true;
        } catch (IOException | ExecutionException | RuntimeException | AssertionError failure) {
            report.failed(failure);
            return false;
        } finally {
            report.note(
                    "time of all steps",
                    Unit.MILLISECONDS,
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos));
        }
    }
}
