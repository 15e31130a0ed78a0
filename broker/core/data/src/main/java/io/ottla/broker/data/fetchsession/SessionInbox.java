package io.ottla.broker.data.fetchsession;

import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.Shard;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The changed partitions that other shards report to a session. Any shard may {@link #add}, and the session's home shard
 * calls the other methods. The home shard is woken only while a fetch waits, and only for the first change.
 *
 * <p>A sender first adds its change, and then looks for a waiting fetch. A fetch first announces its wait, and then
 * looks for changes. So at least one of them sees the other.
 */
final class SessionInbox {
    private final Queue<FetchTarget> changed = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Waiter> waiter = new AtomicReference<>();

    private record Waiter(Gather.Home home, Runnable resume) {
        void resumeAtHome() {
            home.turn().atEndOfBurst(turn -> resume.run());
        }
    }

    /** @param sender the shard that the caller is on */
    void add(FetchTarget target, Shard sender) {
        changed.add(target);
        Waiter woken = waiter.getAndSet(null);
        if (woken == null) {
            return;
        }
        if (woken.home().shard() == sender) {
            woken.resumeAtHome();
        } else {
            woken.home().shard().sendEvenIfFull(turn -> woken.resume().run());
        }
    }

    /** Adds a change that is no reason to answer. The next read finds it. */
    void addQuietly(FetchTarget target) {
        changed.add(target);
    }

    /** Removes the oldest change; null if there is none. */
    FetchTarget poll() {
        return changed.poll();
    }

    /** Runs {@code resume} once on the home shard, when there is a change. It never runs within this call. */
    void await(Gather.Home home, Runnable resume) {
        waiter.set(new Waiter(home, resume));
        if (!changed.isEmpty()) {
            wake();
        }
    }

    /** Resumes the waiting fetch, if there is one. */
    void wake() {
        Waiter woken = waiter.getAndSet(null);
        if (woken != null) {
            woken.resumeAtHome();
        }
    }

    /** Forgets the fetch that has waited. */
    void endWait() {
        waiter.set(null);
    }
}
