package io.ottla.broker.monitoring.health;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tells if a node is ready for work, or why it is not. A broker is ready while it lets clients in, is not fenced, hears
 * from the active controller, and has no disk that hangs.
 * A node without a broker is ready while it knows the active controller. Any thread
 * may call {@link #lacking}. The other methods are for the threads that start and stop the node.
 */
public final class Readiness {
    private volatile Supplier<Optional<String>> state;

    /** @param step returns what the node is doing to start, such as "opening the logs" */
    public Readiness(Supplier<String> step) {
        state = () -> Optional.of("the node is " + step.get());
    }

    /** Tells why the node is not ready; empty when it is. */
    public Optional<String> lacking() {
        return state.get();
    }

    /**
     * The broker lets clients in from now on.
     *
     * @param isFenced whether the controller last said that clients may not use the broker
     * @param silentMs the time since the active controller's last answer
     * @param sessionMs the time after which the active controller fences a broker from which it hears nothing
     */
    public void serves(BooleanSupplier isFenced, LongSupplier silentMs, int sessionMs) {
        state = () -> {
            long nowSilentMs = silentMs.getAsLong();
            if (nowSilentMs > sessionMs) {
                return Optional.of("no active controller has responded for " + nowSilentMs + " ms");
            }
            return isFenced.getAsBoolean() ? Optional.of("the controller has fenced this broker") : Optional.empty();
        };
    }

    /**
     * The node is a controller without a broker, and takes part in the quorum from now on.
     *
     * @param knowsLeader whether the node knows which controller is active
     */
    public void votes(BooleanSupplier knowsLeader) {
        state = () -> knowsLeader.getAsBoolean() ? Optional.empty() : Optional.of("the controllers have no leader");
    }

    /** The node is also not ready while {@code trouble} gives a reason. That reason comes before others. */
    public void unless(Supplier<Optional<String>> trouble) {
        Supplier<Optional<String>> otherwise = state;
        state = () -> trouble.get().or(otherwise);
    }

    /** The node has begun to stop. */
    public void stops() {
        state = () -> Optional.of("the node is stopping");
    }
}
