package io.ottla.broker.console.share;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.net.share.Claim;
import io.ottla.broker.net.share.SharedLimit;
import io.ottla.storage.budget.Sender;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link SharedLimit} for requests whose threads wait for their units. A refusal names the limit. For any thread. */
public final class Shares {
    private static final Logger LOG = LoggerFactory.getLogger(Shares.class);
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final SharedLimit limit;
    private final String name;
    private final AtomicLong grants = new AtomicLong();
    private final AtomicLong warnedAtNs = new AtomicLong(System.nanoTime() - WARNING_INTERVAL_NS);

    /** @param units their name in messages, as in "80 turns" */
    public Shares(int total, int reserve, String units) {
        this.limit = new SharedLimit(total, reserve);
        this.name = total + " " + units;
    }

    /** Takes units, or refuses at once. */
    public Claim take(Sender sender, int units) throws Refusal {
        return limit.take(sender, units).orElseThrow(() -> refusalOf(sender));
    }

    /** Waits for units, and refuses after this time. */
    public Claim await(Sender sender, int units, long patienceMs) throws Refusal {
        return awaitWhileMoving(sender, units, patienceMs, 1).orElseThrow(() -> refusalOf(sender));
    }

    /**
     * Waits for units, for as long as other claims are granted. Refuses after the last period.
     *
     * @return empty after a period in which no claim that waited was granted
     */
    public Optional<Claim> awaitWhileMoving(Sender sender, int units, long periodMs, int periods) throws Refusal {
        Optional<Claim> atOnce = limit.take(sender, units);
        if (atOnce.isPresent()) {
            return atOnce;
        }
        CountDownLatch granted = new CountDownLatch(1);
        Claim claim = limit.await(sender, units, held -> {
            grants.incrementAndGet();
            granted.countDown();
        });
        try {
            for (int period = 0; period < periods; period++) {
                long grantsBefore = grants.get();
                if (granted.await(periodMs, TimeUnit.MILLISECONDS)) {
                    return Optional.of(claim);
                }
                if (grants.get() == grantsBefore) {
                    claim.close();
                    return Optional.empty();
                }
            }
        } catch (InterruptedException e) {
            claim.close();
            Thread.currentThread().interrupt();
            throw Refusal.unavailable("the broker stops");
        }
        claim.close();
        throw refusalOf(sender);
    }

    /** Names the limit to the sender. Only the log names another sender. */
    private Refusal refusalOf(Sender sender) {
        long nowNs = System.nanoTime();
        long lastNs = warnedAtNs.get();
        if (nowNs - lastNs >= WARNING_INTERVAL_NS && warnedAtNs.compareAndSet(lastNs, nowNs)) {
            limit.largestHolder()
                    .ifPresent(largest -> LOG.warn(
                            "The console is at its limit of {}, and {} holds most: {}. Refused {}, and will log no other"
                                    + " refusal at this limit for a minute",
                            name,
                            largest,
                            limit.heldBy(largest),
                            sender));
        }
        return Refusal.unavailable("the console is at its limit of " + name + ", and " + sender + " holds "
                + limit.heldBy(sender) + ": try again");
    }
}
