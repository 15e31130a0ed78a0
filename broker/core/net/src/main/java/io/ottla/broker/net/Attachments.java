package io.ottla.broker.net;

import io.ottla.broker.refusal.Refusals;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The state that handlers keep from one request of a connection to the next: one value of each type. It belongs to the
 * thread that handles the connection's current request, which is the I/O loop or that of offloaded work.
 */
public final class Attachments {
    private final Map<Class<?>, Object> byType = new HashMap<>(2);
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private volatile ClientSoftware software = ClientSoftware.UNKNOWN;
    private final Optional<Refusals> refusals;
    private final String protocol;

    /** For a caller inside the broker, whose refusals nobody records. */
    public Attachments() {
        this.refusals = Optional.empty();
        this.protocol = "";
    }

    public Attachments(Refusals refusals, String protocol) {
        this.refusals = Optional.of(refusals);
        this.protocol = protocol;
    }

    /** The security protocol of the listener. */
    String protocol() {
        return protocol;
    }

    /** The record of the node that has accepted the connection. For any thread. */
    public Optional<Refusals> refusals() {
        return refusals;
    }

    /** For any thread. */
    public ClientSoftware software() {
        return software;
    }

    public void setSoftware(ClientSoftware named) {
        software = named;
    }

    /** Returns the value of this type. The first call takes it from {@code initial}. */
    public <T> T get(Class<T> type, Supplier<T> initial) {
        T value = type.cast(byType.get(type));
        if (value == null) {
            value = initial.get();
            byType.put(type, value);
        }
        return value;
    }

    /** Sets or replaces the value of this type. */
    public <T> void put(Class<T> type, T value) {
        byType.put(type, value);
    }

    public <T> Optional<T> find(Class<T> type) {
        return Optional.ofNullable(type.cast(byType.get(type)));
    }

    /** Runs {@code action} when the connection has ended, or at once if it has. For any thread. */
    public void whenClosed(Runnable action) {
        var _ = end.thenRun(action);
    }

    /** True from just before the actions of {@link #whenClosed} run. For any thread. */
    public boolean isClosed() {
        return end.isDone();
    }

    /** Called by the server when the connection has ended. */
    public void closed() {
        end.complete(null);
    }
}
