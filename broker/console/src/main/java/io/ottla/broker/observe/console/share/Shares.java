package io.ottla.broker.observe.console.share;

import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.storage.budget.Sender;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A semaphore that divides its units among senders, by the rules of {@link Ledger}. Any thread may use it. */
public final class Shares {
    private static final Logger LOG = LoggerFactory.getLogger(Shares.class);
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final String limit;
    private final AtomicReference<Ledger> ledger;
    private final AtomicLong returns = new AtomicLong();
    private final AtomicLong warnedAtNs = new AtomicLong(System.nanoTime() - WARNING_INTERVAL_NS);

    /** A request's wish for units, from the beginning of its wait until it is closed. Used by the request's thread. */
    public final class Claim implements AutoCloseable {
        private final Sender sender;
        private final int units;
        private final CountDownLatch granted = new CountDownLatch(1);
        private boolean isClosed;

        private Claim(Sender sender, int units) {
            this.sender = sender;
            this.units = units;
        }

        Sender sender() {
            return sender;
        }

        int units() {
            return units;
        }

        public boolean isGranted() {
            return granted.getCount() == 0;
        }

        /** Returns true once the claim is granted, and false after this time. */
        public boolean await(long patienceMs) throws InterruptedException {
            return granted.await(patienceMs, TimeUnit.MILLISECONDS);
        }

        /** Gives the units back, or ends the wait for them. */
        @Override
        public void close() {
            if (!isClosed) {
                isClosed = true;
                returns.addAndGet(isGranted() ? 1 : 0);
                change(known -> known.without(this));
            }
        }
    }

    /** @param units their name in messages, as in "80 turns" */
    public Shares(int total, String units) {
        this.limit = total + " " + units;
        this.ledger = new AtomicReference<>(new Ledger(total, List.of()));
    }

    /** Asks for at least one unit, without waiting. The caller must close the claim, whether or not it is granted. */
    public Claim claim(Sender sender, int units) {
        Claim claim = new Claim(sender, units);
        change(known -> known.with(claim));
        return claim;
    }

    /** Waits for units. With a patience of 0, it refuses at once. */
    public Claim take(Sender sender, int units, long patienceMs) throws Refusal {
        Claim claim = claim(sender, units);
        try {
            if (claim.await(patienceMs)) {
                return claim;
            }
        } catch (InterruptedException e) {
            claim.close();
            Thread.currentThread().interrupt();
            throw Refusal.unavailable("the broker stops");
        }
        claim.close();
        throw refusalOf(sender);
    }

    /** The number of granted claims that have been closed. It stands still while all holders stall. */
    public long returns() {
        return returns.get();
    }

    public int waitingOf(Sender sender) {
        return ledger.get().accountOf(sender).waiting().size();
    }

    public boolean isAlone(Sender sender) {
        return ledger.get().accounts().stream()
                .allMatch(account -> account.sender().equals(sender));
    }

    /** Names the limit to the sender. Only the log names another sender. */
    public Refusal refusalOf(Sender sender) {
        Ledger now = ledger.get();
        long nowNs = System.nanoTime();
        long lastNs = warnedAtNs.get();
        if (nowNs - lastNs >= WARNING_INTERVAL_NS && warnedAtNs.compareAndSet(lastNs, nowNs)) {
            now.accounts().stream()
                    .max(Comparator.comparingInt(Ledger.Account::held))
                    .ifPresent(largest -> LOG.warn(
                            "The console is at its limit of {}, and {} holds most: {}. Refused {}, and will log no other"
                                    + " refusal at this limit for a minute",
                            limit,
                            largest.sender(),
                            largest.held(),
                            sender));
        }
        return Refusal.unavailable("the console is at its limit of " + limit + ", and " + sender + " holds "
                + now.accountOf(sender).held() + ": try again");
    }

    /** Applies a change, and grants what it makes possible, in one step. */
    private void change(UnaryOperator<Ledger> step) {
        List<Claim> granted = new ArrayList<>();
        Ledger before;
        Ledger after;
        do {
            granted.clear();
            before = ledger.get();
            after = step.apply(before);
            for (Optional<Claim> next = after.next(); next.isPresent(); next = after.next()) {
                granted.add(next.get());
                after = after.granting(next.get());
            }
        } while (!ledger.compareAndSet(before, after));
        granted.forEach(claim -> claim.granted.countDown());
    }
}
