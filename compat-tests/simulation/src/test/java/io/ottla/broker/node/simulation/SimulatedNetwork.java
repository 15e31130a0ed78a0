package io.ottla.broker.node.simulation;

import io.ottla.wire.api.ApiKey;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/**
 * The network and the clock of a simulated cluster. Each message takes a random time, and does not pass where the
 * network is cut. Addresses are numbers: a node's id for its broker, the negative id for its part in the quorum, and
 * higher numbers for clients.
 */
final class SimulatedNetwork {
    private static final int DELAY_MAX_MS = 4;
    static final int LONG_DELAY_MAX_MS = 200;

    private final RandomGenerator random;
    private final Time time;
    private final Set<Link> cuts = new HashSet<>();
    private final Set<Link> blocks = new HashSet<>();

    /** The size of the largest message that passes, for the links with a wrong MTU. */
    private final Map<Link, Integer> bytesMax = new HashMap<>();

    /** The time that each message takes longer, for the slow links. */
    private final Map<Link, Integer> delaysMs = new HashMap<>();

    /** What becomes of the messages that wait at a cut. */
    private final List<Runnable> whenMended = new ArrayList<>();

    private final Map<Integer, Long> fetchedBytes = new HashMap<>();

    private boolean isLossy;
    private Optional<BitFlip> flip = Optional.empty();

    private final Set<ApiKey> toSwallow = EnumSet.noneOf(ApiKey.class);

    private record Link(int from, int to) {}

    private static final class Time {
        long nowMs = 1_000_000;
        final TaskQueue events = new TaskQueue(() -> nowMs);
    }

    SimulatedNetwork(RandomGenerator random) {
        this(random, new Time());
    }

    private SimulatedNetwork(RandomGenerator random, Time time) {
        this.random = random;
        this.time = time;
    }

    /** A network with its own addresses and faults, in the same time. */
    SimulatedNetwork atAnotherSite() {
        return new SimulatedNetwork(random, time);
    }

    long nowMs() {
        return time.nowMs;
    }

    void later(long delayMs, Runnable action) {
        time.events.after(delayMs, action);
    }

    /** Sends a message. If it is lost, its connection breaks sooner or later, and {@code broken} runs instead. */
    void send(int from, int to, Runnable delivery, Runnable broken) {
        if (isLossy && random.nextInt(50) == 0) {
            later(random.nextInt(LONG_DELAY_MAX_MS), broken);
            return;
        }
        int longestMs = isLossy && random.nextInt(20) == 0 ? LONG_DELAY_MAX_MS : DELAY_MAX_MS;
        int slowMs = delaysMs.isEmpty() ? 0 : delaysMs.getOrDefault(new Link(from, to), 0);
        later(1L + slowMs + random.nextInt(longestMs), () -> {
            if (isOpen(from, to)) {
                delivery.run();
            } else {
                hold(delivery, broken);
            }
        });
    }

    /** Sends a request to a node's port. Unlike an answer, it does not pass a {@link #block}. */
    void request(int from, int port, Runnable delivery, Runnable broken) {
        Runnable arrival = () -> {
            if (blocks.contains(new Link(from, port))) {
                hold(delivery, broken);
            } else {
                delivery.run();
            }
        };
        send(from, port, arrival, broken);
    }

    /** Keeps a message back until the network is mended. */
    void hold(Runnable delivery, Runnable broken) {
        whenMended.add(random.nextInt(4) == 0 ? delivery : broken);
    }

    /** Drops one node's requests to a port, as a firewall does. Calls in the other direction still get their answers. */
    void block(int from, int port) {
        blocks.add(new Link(from, port));
    }

    /** Loses the next request of an API. Its connection does not break, so only a timeout ends the call. */
    void swallowNext(ApiKey api) {
        toSwallow.add(api);
    }

    boolean isAboutToSwallow(ApiKey api) {
        return toSwallow.contains(api);
    }

    boolean swallows(ApiKey api) {
        return toSwallow.remove(api);
    }

    /** Drops the larger messages from one address to another, as a wrong MTU does. */
    void narrow(int from, int to, int bytes) {
        bytesMax.put(new Link(from, to), bytes);
    }

    /** Delays each message from one address to another, as a saturated link does. */
    void slowDown(int from, int to, int delayMs) {
        delaysMs.put(new Link(from, to), delayMs);
    }

    void countFetched(int node, long bytes) {
        fetchedBytes.merge(node, bytes, Long::sum);
    }

    /** The size of all answers that brokers have sent to a node's fetches. */
    long fetchedBytes(int node) {
        return fetchedBytes.getOrDefault(node, 0L);
    }

    boolean isTooLarge(int from, int to, IntSupplier bytes) {
        Integer limit = bytesMax.isEmpty() ? null : bytesMax.get(new Link(from, to));
        return limit != null && bytes.getAsInt() > limit;
    }

    /** True if messages pass from one address to another. */
    boolean isOpen(int from, int to) {
        return cuts.isEmpty() || !cuts.contains(new Link(from, to));
    }

    /** Lets no message pass from one address to another, in this direction. */
    void cut(int from, int to) {
        cuts.add(new Link(from, to));
    }

    /** Cuts one side off from the other. */
    void separate(List<Integer> side, List<Integer> otherSide) {
        for (int one : side) {
            for (int other : otherSide) {
                cut(one, other);
                cut(other, one);
            }
        }
    }

    void mend() {
        cuts.clear();
        blocks.clear();
        bytesMax.clear();
        delaysMs.clear();
        whenMended.forEach(time.events::execute);
        whenMended.clear();
    }

    /** From now on, some messages are lost, and some take long. */
    void becomeLossy() {
        isLossy = true;
    }

    /** From now on, some responses have this damage, and no other. {@link BitFlips} does it. */
    void flipBits(BitFlip damage) {
        flip = Optional.of(damage);
    }

    Optional<BitFlip> flip() {
        return flip;
    }

    /** Ends all faults. */
    void heal() {
        isLossy = false;
        flip = Optional.empty();
        mend();
    }

    /** Advances the clock from one event to the next. */
    void advance(long ms) {
        long endMs = time.nowMs + ms;
        while (time.events.workAtMs() <= endMs) {
            time.nowMs = Math.max(time.nowMs, time.events.workAtMs());
            time.events.work();
        }
        time.nowMs = endMs;
    }
}
