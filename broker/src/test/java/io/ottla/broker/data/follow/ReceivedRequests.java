package io.ottla.broker.data.follow;

import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.net.SimulatedMemory;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.ProduceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The requests that a simulated broker has received. Each request waits for memory, and keeps the memory until the
 * answer. Some handlers give the memory back earlier. Owned by a {@link SimulatedMember}.
 *
 * <p>There is little memory. A few producers with acks=all can take all of it while they wait for followers. If the
 * followers' fetches then get no memory, the producers wait forever, and the test fails.
 */
final class ReceivedRequests {
    private static final int PRODUCE_BYTES = 12 << 10;
    private static final int OTHER_BYTES = 100;
    private static final int MEMORY_BYTES = 3 * PRODUCE_BYTES + 60 * OTHER_BYTES;

    /**
     * The number of calls of {@link #turn} for which a follower's request may wait for memory. Shorter waits are
     * normal, for example after a change of the leader.
     */
    private static final int FOLLOWER_TURNS_MAX = 100;

    private final SimulatedMemory memory = new SimulatedMemory(MEMORY_BYTES);
    private final List<Received<?>> unread = new ArrayList<>();
    private final List<Received<?>> handled = new ArrayList<>();

    /** A request, from its arrival to its answer. */
    private static final class Received<R extends ApiMessage> {
        private final Supplier<Answered<R>> handling;
        private final Consumer<R> to;
        private final int bytes;
        private final boolean fromFollower;
        private Answered<R> answered;
        private boolean hasMemory;
        private int turnsUnread;

        private Received(ApiMessage request, Supplier<Answered<R>> handling, Consumer<R> to) {
            this.handling = handling;
            this.to = to;
            this.bytes = request instanceof ProduceRequest ? PRODUCE_BYTES : OTHER_BYTES;
            this.fromFollower = request instanceof FetchRequest fetch
                    && fetch.replicaState().replicaId() >= 0;
        }

        private void tell() {
            to.accept(answered.response());
        }
    }

    /**
     * Takes a request, and handles it as soon as there is memory.
     *
     * @param to gets the response, in a later {@link #turn}
     */
    <R extends ApiMessage> void add(ApiMessage request, Supplier<Answered<R>> handling, Consumer<R> to) {
        unread.add(new Received<>(request, handling, to));
        read();
    }

    private void read() {
        while (!unread.isEmpty() && memory.take(unread.getFirst().bytes)) {
            Received<?> next = unread.removeFirst();
            next.hasMemory = true;
            begin(next);
            handled.add(next);
        }
    }

    private static <R extends ApiMessage> void begin(Received<R> one) {
        one.answered = one.handling.get();
    }

    /** Tells all handlers that their client has sent another request. A fetch then stops waiting for records. */
    void nextArrives() {
        handled.forEach(one -> one.answered.nextArrives());
    }

    /**
     * Passes on the responses, and handles the requests that have waited for memory. Called at the end of each step of
     * the broker.
     *
     * @param keepsUp false while the simulated disk is stalled or the broker lacks new metadata. Producers' requests may
     *     then keep their memory for a while, and a follower's request may wait longer
     */
    void turn(boolean keepsUp) {
        for (Received<?> one : List.copyOf(handled)) {
            boolean isAnswered = one.answered.isAnswered();
            if (one.hasMemory && (isAnswered || one.answered.isReleased())) {
                one.hasMemory = false;
                memory.giveBack(one.bytes);
            }
            if (isAnswered) {
                handled.remove(one);
                one.tell();
            }
        }
        read();
        for (Received<?> one : unread) {
            one.turnsUnread = keepsUp ? one.turnsUnread + 1 : 0;
            if (one.fromFollower && one.turnsUnread > FOLLOWER_TURNS_MAX) {
                throw new AssertionError("a follower's fetch gets no memory, since other requests keep it");
            }
        }
    }
}
