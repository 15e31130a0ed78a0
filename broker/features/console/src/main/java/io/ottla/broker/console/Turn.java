package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.request.Weight;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.share.Claim;
import io.ottla.storage.budget.Sender;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The part of the console's {@link Capacity} that one request holds. Used by the request's thread. */
final class Turn implements AutoCloseable {
    static final long PATIENCE_MS = 10_000;

    private static final byte[] NOTHING = {};

    private final Capacity capacity;
    private final Weight weight;

    /** Held for the whole request. */
    private final List<Claim> lasting = new ArrayList<>();

    /** Held only while the console works, or a few stalled clients would stop it. */
    private final List<Claim> working = new ArrayList<>();

    /** Null for a request that is answered before its sender is known. */
    private Sender sender;

    private boolean isStream;

    /** Passes bytes of a response in parts to the port. */
    @FunctionalInterface
    interface Passing {
        void run() throws IOException;
    }

    Turn(Capacity capacity, Weight weight) {
        this.capacity = capacity;
        this.weight = weight;
    }

    void belongTo(Sender known) {
        sender = known;
    }

    /** Waits for room for the request's body. */
    void expectBody(long bytes) throws Refusal {
        capacity.bodies().enter(sender, bytes).ifPresent(lasting::add);
    }

    /** Waits until the requests in progress leave room for this one. */
    void take() throws Refusal {
        if (!isStream) {
            working.add(capacity.places().take(sender, 1));
        }
        if (weight == Weight.SEARCH) {
            working.add(capacity.searches().await(sender, 1, PATIENCE_MS));
        }
        working.add(capacity.turns().await(sender, weight.units(), PATIENCE_MS));
    }

    /** Leaves the turn to others. It may be taken again. */
    void pause() {
        release(working);
    }

    /** Takes the places that a live answer keeps between its lines. */
    void beginStream() throws Refusal {
        lasting.add(capacity.streams().take(sender, 1));
        lasting.add(capacity.places().take(sender, 1));
        isStream = true;
    }

    /**
     * Sends a part of a response, and pauses. The sender is charged for a large part until the client has read it. The
     * empty part that follows waits for that, and frees the port's memory.
     */
    void send(HttpExchange exchange, int bytes, Passing part) throws IOException, Refusal {
        Optional<Claim> room =
                sender == null ? Optional.empty() : capacity.responses().enter(sender, bytes);
        try {
            if (isStream) {
                // A short line before this one may be unread.
                pause();
            }
            part.run();
            pause();
            if (bytes > BodyQueue.SMALL_BYTES) {
                exchange.sendPart(NOTHING);
            }
        } finally {
            room.ifPresent(Claim::close);
        }
    }

    @Override
    public void close() {
        pause();
        release(lasting);
    }

    private static void release(List<Claim> claims) {
        claims.reversed().forEach(Claim::close);
        claims.clear();
    }
}
