package io.ottla.broker.shard;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A part of the broker that is made when it is first needed, so that an unused feature loads no classes. Any thread may
 * use it. Like a class, the part is initialized once, on the thread that asks first. Threads that ask meanwhile wait
 * for it, and a failure is final.
 */
public final class Lazy<T> implements Supplier<T> {
    private final Supplier<T> maker;
    private final AtomicBoolean isNeeded = new AtomicBoolean();
    private final CompletableFuture<T> made = new CompletableFuture<>();

    /** @param maker must neither use this object nor wait for other threads */
    public Lazy(Supplier<T> maker) {
        this.maker = maker;
    }

    @Override
    public T get() {
        if (!isNeeded.get() && isNeeded.compareAndSet(false, true)) {
            return made.completeAsync(maker, Runnable::run).join();
        }
        return made.join();
    }

    /**
     * The part, if it has been needed. Waits for a part that is just being made. So a caller that has published news
     * either gets the part, or knows that its maker will see the news.
     */
    public Optional<T> ifMade() {
        return isNeeded.get() ? Optional.of(made.join()) : Optional.empty();
    }
}
