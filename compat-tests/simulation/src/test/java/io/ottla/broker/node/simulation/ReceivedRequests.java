package io.ottla.broker.node.simulation;

import io.ottla.broker.net.SimulatedMemory;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ProduceRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The requests that a {@link SimulatedListener} has received. Each request waits for memory, and keeps the memory until
 * the answer. Some handlers give the memory back earlier.
 *
 * <p>There may be little memory. A few producers with acks=all can then take all of it while they wait for followers. If
 * the followers' fetches then get no memory, the producers wait forever, and the test fails.
 */
final class ReceivedRequests {
    private static final int PRODUCE_BYTES = 12 << 10;
    private static final int OTHER_BYTES = 100;
    static final int LITTLE_MEMORY_BYTES = 3 * PRODUCE_BYTES + 60 * OTHER_BYTES;

    /** How long a follower's request may wait for memory. Shorter waits are normal, as after a change of the leader. */
    private static final int FOLLOWER_WAIT_MAX_MS = 550;

    private static final int SENDING_MAX_MS = 3;

    private final SimulatedProcess process;
    private final TaskQueue loop;
    private final SimulatedMemory memory;
    private final BiConsumer<SentRequest, Responder<ApiMessage>> handling;
    private final Deque<Received> unread = new ArrayDeque<>();
    private final List<Received> handled = new ArrayList<>();

    ReceivedRequests(
            SimulatedProcess process,
            TaskQueue loop,
            int memoryBytes,
            BiConsumer<SentRequest, Responder<ApiMessage>> handling) {
        this.process = process;
        this.loop = loop;
        this.memory = new SimulatedMemory(memoryBytes);
        this.handling = handling;
    }

    /** Takes a request. The I/O loop handles it as soon as there is memory. */
    void add(SentRequest request) {
        unread.add(new Received(request));
        loop.execute(this::read);
    }

    private void read() {
        while (!unread.isEmpty() && memory.take(unread.getFirst().bytes)) {
            Received next = unread.removeFirst();
            for (Received earlier : handled) {
                if (earlier.request.connection() == next.request.connection()) {
                    earlier.whenNextArrives.run();
                }
            }
            handled.add(next);
            handling.accept(next.request, next);
        }
        for (Received waiting : unread) {
            long waitedMs = process.steadyMs() - Math.max(waiting.arrivedMs, process.heldUpMs());
            if (waitedMs > FOLLOWER_WAIT_MAX_MS
                    && waiting.request.body() instanceof FetchRequest fetch
                    && fetch.replicaState().replicaId() >= 0) {
                throw new AssertionError("a follower's fetch gets no memory, since other requests keep it");
            }
        }
    }

    boolean areAnswered() {
        return handled.isEmpty();
    }

    void breakUnread() {
        unread.forEach(one -> one.request.broken().run());
        unread.clear();
    }

    void breakAll() {
        breakUnread();
        handled.forEach(one -> one.request.broken().run());
        handled.clear();
    }

    /** A request, from its arrival to its answer. */
    private final class Received implements Responder<ApiMessage> {
        private final SentRequest request;
        private final long arrivedMs = process.steadyMs();
        private int bytes;
        private boolean isAnswered;
        private Runnable whenNextArrives = () -> {};

        Received(SentRequest request) {
            this.request = request;
            // A transaction's batches keep their memory until the coordinator answers. If they are large, the real
            // listener still reads the fetches behind them, which this single queue cannot do.
            boolean isLarge = request.body() instanceof ProduceRequest produce && produce.transactionalId() == null;
            this.bytes = isLarge ? PRODUCE_BYTES : OTHER_BYTES;
        }

        @Override
        public void whenNextArrives(Runnable action) {
            whenNextArrives = action;
        }

        @Override
        public void awaitFollowers() {
            release();
        }

        private void release() {
            memory.giveBack(bytes);
            bytes = 0;
            if (!unread.isEmpty()) {
                loop.execute(ReceivedRequests.this::read);
            }
        }

        /** Records are read from their files a little later, as by sendfile. */
        @Override
        public void send(ApiMessage response) {
            if (isAnswered) {
                fail(new IllegalStateException("a second answer: " + response));
            }
            isAnswered = true;
            boolean isLate =
                    response instanceof FetchResponse && process.random().nextInt(4) == 0;
            loop.after(isLate ? process.random().nextInt(SENDING_MAX_MS) : 0, () -> {
                boolean isWhole = SentRecords.read(response);
                end(isWhole ? () -> request.answered().accept(response) : request.broken());
            });
        }

        private void end(Runnable outcome) {
            release();
            if (handled.remove(this)) {
                outcome.run();
            }
        }

        @Override
        public void sendThrottled(ApiMessage response, int throttleTimeMs) {
            send(response);
        }

        @Override
        public void sendNothingThrottled(int throttleTimeMs) {
            fail(new IllegalStateException("each simulated request wants an answer"));
        }

        @Override
        public void closeConnection(String why) {
            loop.execute(() -> end(request.broken()));
        }

        @Override
        public void fail(Throwable cause) {
            loop.execute(() -> {
                throw new AssertionError("the handler of " + request.api() + " failed: " + cause, cause);
            });
        }
    }
}
