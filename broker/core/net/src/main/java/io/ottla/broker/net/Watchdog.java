package io.ottla.broker.net;

import io.ottla.broker.net.frame.FrameAssembler;
import io.ottla.broker.refusal.Cause;
import io.ottla.storage.segment.FileBudget;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a connection whose client is idle, does not log in, makes no progress, or stays after it was dismissed. The
 * connection's I/O loop owns it, and calls each check at regular intervals.
 */
final class Watchdog {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** The time that the requests in flight get after an eviction. A fetch could otherwise wait for days. */
    private static final long EVICTION_MS = 1_000;

    /** The calls of {@link #closeIfStalled} in 30 s, after which clients give up a request by default. */
    static final int PATIENCE_CHECKS = 6 * FrameAssembler.STALLED_CHECKS;

    private final Connection connection;
    private final RequestsInFlight inFlight;
    private final ResponseWriter writer;
    private final Backpressure backpressure;
    private final Set<ConnectionInfo> slowReaders;
    private long idleChecks;
    private long loginChecks;
    private long dismissedChecks;
    private long slowReadingChecks;
    private boolean isDismissed;

    Watchdog(Connection connection, RequestsInFlight inFlight, ResponseWriter writer, NetworkContext network) {
        this.connection = connection;
        this.inFlight = inFlight;
        this.writer = writer;
        this.backpressure = network.backpressure();
        this.slowReaders = network.slowReaders();
    }

    /** Notes that bytes were read or sent. */
    void noteTraffic() {
        idleChecks = 0;
    }

    /** Notes that the socket has taken a whole response. */
    void noteResponse() {
        noteTraffic();
        slowReadingChecks = 0;
    }

    /** Notes that a request was read. The client still uses the connection, so a dismissal ends. */
    void noteRequest() {
        isDismissed = false;
    }

    /** Notes that the client was told to leave. */
    void dismiss() {
        isDismissed = true;
        dismissedChecks = 0;
    }

    /**
     * Closes the connection if its client is silent for {@code checksMax} calls after a dismissal. Calls do not count
     * while a request may be on its way.
     */
    void closeIfDismissedFor(long checksMax) {
        if (!isDismissed
                || connection.intake().isPaused()
                || connection.reader().isMidFrame()) {
            return;
        }
        if (++dismissedChecks > checksMax) {
            LOG.debug("Closed the connection of {}: its client was told to leave, and is silent", connection.info());
            isDismissed = false;
            connection.close(CloseWhen.ANSWERED);
        }
    }

    /** Reads no more requests, and closes the connection when those in flight are answered or late. For any thread. */
    void evict() {
        ConnectionLoop loop = connection.loop();
        if (!loop.isCurrentThread() || loop.isMoving()) {
            loop.execute(this::evict);
            return;
        }
        if (connection.isOpen()) {
            connection.close(CloseWhen.ANSWERED);
        }
        LoopTimers.after(
                loop.get().eventLoop(), EVICTION_MS, TimeUnit.MILLISECONDS, () -> connection.close(CloseWhen.NOW));
    }

    /** A request may wait for longer, unless the connection is paused: the client's end would then go unnoticed. */
    void closeIfIdleFor(long checksMax) {
        if (++idleChecks > checksMax
                && (inFlight.isEmpty() || connection.intake().isPaused())) {
            LOG.debug("Closed the idle connection of {}", connection.info());
            connection.close(CloseWhen.NOW);
        }
    }

    /** Closes the connection if its client has not logged in within {@code checksMax} calls. */
    void closeIfNotLoggedInFor(long checksMax) {
        if (connection.mustLogIn() && ++loginChecks > checksMax) {
            // Not worth a warning: other nodes keep silent connections in order to notice the end of this process.
            LOG.debug("Closed the connection of {}: it has not logged in in time", connection.info());
            connection.close(CloseWhen.NOW);
        }
    }

    /**
     * Closes the connection if memory or files are short and the client makes no progress: it either hardly sends more
     * of a large frame, or does not read its responses.
     */
    void closeIfStalled() {
        inFlight.forEach(Exchange::checkMemory);
        boolean readsNothing = writer.checkForStall();
        slowReadingChecks = writer.keepsOthersWaiting() ? slowReadingChecks + 1 : 0;
        if (readsNothing && writer.hasFileIn(FileBudget::isShort)) {
            slowReaders.add(connection.info());
        } else {
            slowReaders.remove(connection.info());
        }
        if (readsNothing && writer.hasFileIn(files -> !files.grants(FileBudget.Claim.MORE_FOR_FOLLOWER))) {
            connection.refuse(Cause.CLIENT_STALLED, "it does not read its responses, and their open files are needed");
            connection.close(CloseWhen.NOW);
            return;
        }
        boolean isMemoryShort = slowReadingChecks > 0 || (writer.unsentBytes() > 0 && backpressure.isFullOfResponses());
        if ((readsNothing && isMemoryShort) || slowReadingChecks > PATIENCE_CHECKS) {
            connection.refuse(
                    Cause.CLIENT_STALLED,
                    "it does not read its responses of " + writer.unsentBytes() + " bytes, and memory is short");
            connection.close(CloseWhen.NOW);
            return;
        }
        int frameBytes = connection.reader().checkForStalledFrame();
        if (frameBytes > 0 && !connection.intake().isPaused() && backpressure.isShort()) {
            connection.reader().stop();
            connection.refuseInTurn(
                    Cause.CLIENT_STALLED,
                    "it sends a frame of " + frameBytes + " bytes too slowly, while others wait for memory");
        }
    }
}
