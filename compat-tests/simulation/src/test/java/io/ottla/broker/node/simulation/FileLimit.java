package io.ottla.broker.node.simulation;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.Refusal;
import java.util.function.Consumer;

/** The limit on open files of a {@link SimulatedHost}'s process. At the limit, each call that needs a file or a socket fails. */
final class FileLimit {
    private static final int USUAL_SEGMENT_FILES = 64;
    private static final int FEW_SEGMENT_FILES = 8;

    /** For the metadata log, locks, flushes and the like. */
    private static final int OTHER_FILES = 32;

    private static final int FLUSH_RETRY_MS = 1_000;
    private static final Refusal NO_SOCKET = new Refusal(Refusal.Cause.UNREACHABLE, "Too many open files", 50);

    private final SimulatedHost host;
    private final SimulatedCluster cluster;
    private boolean isLow;
    private long spentUntilMs;
    private int refusals;

    FileLimit(SimulatedHost host, SimulatedCluster cluster) {
        this.host = host;
        this.cluster = cluster;
    }

    int segmentFiles() {
        return isLow ? FEW_SEGMENT_FILES : USUAL_SEGMENT_FILES;
    }

    /** Lowers the limit. The node reads it at its next start. */
    void lower() {
        isLow = true;
    }

    /** Lets something else in the process take all free files for a time. */
    void spendFor(long ms) {
        spentUntilMs = cluster.network().nowMs() + ms;
    }

    /** The number of files and sockets that the node did not get. */
    int refusals() {
        return refusals;
    }

    /** Tells if the node's attempt to open a file fails. Checks and faults always get their files. */
    boolean refusesFile() {
        boolean isRefused = host.process().filter(SimulatedProcess::isWorking).isPresent()
                && (cluster.network().nowMs() < spentUntilMs
                        || (isLow && host.disk().openFiles() >= FEW_SEGMENT_FILES + OTHER_FILES));
        if (isRefused) {
            refusals++;
            // A flush waits for a free file, and a request with acks=1 keeps its memory until its flush.
            host.process().orElseThrow().holdUpFor(FLUSH_RETRY_MS);
        }
        return isRefused;
    }

    /**
     * Returns true if a call fails, since it needs a new connection. Now and then, its connection even fails to tell
     * the caller.
     */
    <R> boolean failsCall(Consumer<Outcome<R>> then, Runnable whenLost) {
        if (!refusesFile() || cluster.random().nextBoolean()) {
            return false;
        }
        if (cluster.random().nextInt(8) > 0) {
            then.accept(new Outcome.Refused<>(NO_SOCKET));
        } else {
            whenLost.run();
        }
        return true;
    }
}
