package io.ottla.broker.testing.fault;

import io.ottla.broker.testing.Fault;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.call.Patience;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** One fault and its hits. Any thread may use it. */
final class Rule implements Fault {
    private final Choice choice;
    private final Harm harm;
    private final AtomicInteger hits = new AtomicInteger();
    private final CompletableFuture<Void> removal = new CompletableFuture<>();

    Rule(Choice choice, Harm harm) {
        this.choice = choice;
        this.harm = harm;
    }

    Choice choice() {
        return choice;
    }

    Harm harm() {
        return harm;
    }

    CompletableFuture<Void> removal() {
        return removal;
    }

    /** Counts a hit. Returns false if none is left. */
    boolean takeHit() {
        return hits.getAndUpdate(count -> count < choice.hitsMax() ? count + 1 : count) < choice.hitsMax();
    }

    @Override
    public int hits() {
        return hits.get();
    }

    @Override
    public void awaitHit() {
        awaitHit(Patience.USUAL);
    }

    @Override
    public void awaitHit(Duration timeout) {
        new Patience("a hit of " + this, timeout)
                .until(() -> NotYetException.unless(hits() > 0, "no such request came"));
    }

    @Override
    public void remove() {
        choice.book().forget(this);
        removal.complete(null);
    }

    @Override
    public String toString() {
        return harm + " on " + choice;
    }
}
