package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Limits the work with the bin for all users together, since they share the heap and the console's turns. */
final class BinWork {
    private static final long PATIENCE_MS = 10_000;

    /** A full bin answers with megabytes of JSON. */
    private static final Semaphore READINGS = new Semaphore(2, true);

    /** An undelete may keep its turn for minutes. */
    private static final Semaphore UNDELETES = new Semaphore(1);

    private BinWork() {}

    interface Work {
        JsonObject run() throws IOException, Refusal, InterruptedException;
    }

    /** Runs brief work that lists the bins. */
    static JsonObject reading(Work work) throws IOException, Refusal {
        return within(READINGS, PATIENCE_MS, "other requests are reading the bin", work);
    }

    /** Refuses at once during another undelete, since a request that waits keeps its turn too. */
    static JsonObject undeleting(Work work) throws IOException, Refusal {
        return within(UNDELETES, 0, "another undelete is in progress", work);
    }

    private static JsonObject within(Semaphore permits, long patienceMs, String obstacle, Work work)
            throws IOException, Refusal {
        try {
            if (!permits.tryAcquire(patienceMs, TimeUnit.MILLISECONDS)) {
                throw Refusal.unavailable(obstacle + ": try again later");
            }
            try {
                return work.run();
            } finally {
                permits.release();
            }
        } catch (LastingException refusal) {
            throw new Refusal(Refusal.BAD_MESSAGE, refusal.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the broker stops");
        }
    }

    /** The field {@code id}, which chooses among the topics of one name. */
    static Optional<Uuid> idIn(Fields fields) throws Refusal {
        try {
            return Optional.ofNullable(fields.textOrNull("id")).map(Uuid::parse);
        } catch (IllegalArgumentException malformed) {
            throw Refusal.wrong("id must be that of a topic in the bin");
        }
    }
}
