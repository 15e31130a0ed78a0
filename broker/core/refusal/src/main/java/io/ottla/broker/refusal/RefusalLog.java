package io.ottla.broker.refusal;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the refusals of one cause: the first refusal of each client, and then one in ten minutes. At most {@value
 * #LINES_MAX} lines a minute are written, and the next line counts the others. The level DEBUG has every refusal. Any
 * thread may call this class.
 */
public final class RefusalLog {
    static final int LINES_MAX = 10;

    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final long PERIOD_MS = 60_000;

    private final AtomicReference<Period> period = new AtomicReference<>(new Period(Long.MIN_VALUE, 0));
    private final AtomicLong leftOut = new AtomicLong();

    private record Period(long endMs, long lines) {
        Period plusLine(long nowMs) {
            return nowMs < endMs ? new Period(endMs, lines + 1) : new Period(nowMs + PERIOD_MS, 1);
        }
    }

    RefusalLog() {}

    /** @param failure null unless the broker has failed */
    void write(RefusedClients.Row row, long nowMs, Throwable failure) {
        // Each failure may have another stack trace.
        boolean isDue = row.isDue() || failure != null;
        if (!isDue || period.updateAndGet(last -> last.plusLine(nowMs)).lines() > LINES_MAX) {
            leftOut.incrementAndGet();
            if (LOG.isDebugEnabled()) {
                LOG.debug("{}", line(row.client(), row.latest(), 0), failure);
            }
            return;
        }
        String line = line(row.client(), row.latest(), leftOut.getAndSet(0));
        if (failure != null) {
            LOG.error("{}", line, failure);
        } else if (row.latest().cause().report() == Cause.Report.ONLY_IN_LOG) {
            LOG.info("{}", line);
        } else {
            LOG.warn("{}", line);
        }
    }

    /** The detail comes last, after a colon. 'ottla report' leaves that part out, since it may quote a login. */
    private static String line(Client client, Refusal refusal, long others) {
        String whom = client.describe() + ":" + client.port() + " on listener " + client.listener()
                + refusal.resource().map(named -> " for " + named.describe()).orElse("")
                + (others == 0 ? "" : " (and " + others + " more since the last such line)");
        Cause cause = refusal.cause();
        if (cause.report() == Cause.Report.ONLY_IN_LOG) {
            return "Closed the connection of " + whom + ": " + refusal.detail();
        }
        if (cause == Cause.BROKER_FAILED) {
            return "Failed in a request of " + whom + ", at " + refusal.detail();
        }
        return "Refused " + whom + ", since " + cause.reason() + ". " + cause.remedyFor(client)
                + (refusal.detail().isEmpty() ? "" : " Details: " + refusal.detail());
    }
}
