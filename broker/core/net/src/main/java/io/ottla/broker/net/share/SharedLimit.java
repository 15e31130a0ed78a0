package io.ottla.broker.net.share;

import io.ottla.storage.budget.Sender;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * An amount of threads or bytes that all senders share. The package's comment has the rules. A claim that is larger
 * than the limit is granted when no other claim holds a part of the limit. For any thread; no call blocks.
 */
public final class SharedLimit {
    private final long limit;
    private final long reserve;
    private final AtomicLong usedOfLimit = new AtomicLong();
    private final AtomicLong usedOfReserve = new AtomicLong();
    private final Holdings<String> origins = new Holdings<>();
    private final Holdings<String> originsInReserve = new Holdings<>();
    private final Holdings<Sender> senders = new Holdings<>();
    private final AtomicInteger waitingCount = new AtomicInteger();

    /** Owns the two collections below. */
    private final OneAtATime owner = new OneAtATime();

    private final WaitingClaims waiting = new WaitingClaims();
    private final Map<Claim, Consumer<Claim>> receivers = new HashMap<>();

    public SharedLimit(long limit, long reserve) {
        this.limit = limit;
        this.reserve = reserve;
    }

    /** Returns a claim that is held, or empty if the claim would have to wait. */
    public Optional<Claim> take(Sender sender, long amount) {
        Claim claim = new Claim(this, sender, amount);
        boolean isHeld = (!isAwaited() && takeFromLimit(claim)) || takeFromReserve(claim);
        return isHeld ? Optional.of(claim) : Optional.empty();
    }

    /**
     * Makes a claim that may wait.
     *
     * @param whenHeld is called unless the claim is withdrawn: by this call, or later by any thread. It must be quick
     */
    public Claim await(Sender sender, long amount, Consumer<Claim> whenHeld) {
        Claim claim = new Claim(this, sender, amount);
        waitingCount.incrementAndGet();
        owner.run(() -> {
            waiting.add(claim);
            receivers.put(claim, whenHeld);
            serveWaiting();
        });
        return claim;
    }

    /** True while a claim waits. */
    public boolean isAwaited() {
        return waitingCount.get() > 0;
    }

    /** The sender that holds most; empty if nothing is held. */
    public Optional<Sender> largestHolder() {
        return senders.largest();
    }

    public long heldBy(Sender sender) {
        return senders.of(sender);
    }

    private boolean takeFromLimit(Claim claim) {
        long used;
        do {
            used = usedOfLimit.get();
            if (used > 0 && used + claim.amount() > limit) {
                return false;
            }
        } while (!usedOfLimit.compareAndSet(used, used + claim.amount()));
        return hold(claim, Claim.State.IN_LIMIT);
    }

    private boolean takeFromReserve(Claim claim) {
        // A client can take a new id for each connection, and would leave nothing to other addresses.
        if (4 * (originsInReserve.of(claim.sender().origin()) + claim.amount()) > 3 * reserve) {
            return false;
        }
        long wouldHold = senders.of(claim.sender()) + claim.amount();
        long used;
        do {
            used = usedOfReserve.get();
            if (2 * wouldHold > reserve - used) {
                return false;
            }
        } while (!usedOfReserve.compareAndSet(used, used + claim.amount()));
        return hold(claim, Claim.State.IN_RESERVE);
    }

    /** Returns false if another thread has just withdrawn the claim. */
    private boolean hold(Claim claim, Claim.State place) {
        count(claim.sender(), claim.amount(), place);
        boolean isHeld = claim.grant(place);
        if (!isHeld) {
            giveBack(claim, place);
        }
        return isHeld;
    }

    private void count(Sender sender, long amount, Claim.State place) {
        if (place == Claim.State.IN_RESERVE) {
            originsInReserve.add(sender.origin(), amount);
        }
        origins.add(sender.origin(), amount);
        senders.add(sender, amount);
    }

    void giveBack(Claim claim, Claim.State place) {
        if (place == Claim.State.ENDED) {
            return;
        }
        count(claim.sender(), -claim.amount(), place);
        (place == Claim.State.IN_LIMIT ? usedOfLimit : usedOfReserve).addAndGet(-claim.amount());
        if (isAwaited()) {
            owner.run(() -> {
                if (place == Claim.State.IN_LIMIT) {
                    waiting.moveBack(claim.sender());
                }
                serveWaiting();
            });
        }
    }

    /** Serves the claims that fit as if this claim did not wait. It then waits on. */
    void letOthersPass(Claim claim) {
        owner.run(() -> {
            if (receivers.containsKey(claim)) {
                waiting.remove(claim);
                serveWaiting();
                waiting.add(claim);
                serveWaiting();
            }
        });
    }

    /** Removes a claim that was withdrawn. The claims behind it may fit now. */
    void forget(Claim claim) {
        owner.run(() -> {
            remove(claim);
            serveWaiting();
        });
    }

    private Consumer<Claim> remove(Claim claim) {
        waiting.remove(claim);
        waitingCount.decrementAndGet();
        return receivers.remove(claim);
    }

    /** No claim overtakes another unasked on the way to the limit, or a large claim could wait for ever. */
    private void serveWaiting() {
        while (!waiting.isEmpty()) {
            Claim next = waiting.next(origins::of, senders::of);
            if (!takeFromLimit(next)) {
                break;
            }
            remove(next).accept(next);
        }
        if (reserve - usedOfReserve.get() >= 2) {
            for (Claim first : waiting.firstOfEach()) {
                if (takeFromReserve(first)) {
                    remove(first).accept(first);
                }
            }
        }
    }
}
