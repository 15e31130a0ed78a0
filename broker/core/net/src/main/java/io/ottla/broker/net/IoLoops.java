package io.ottla.broker.net;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The I/O loops of a server. Further ones start when the {@link LoopPlan} or a caller asks for them, and stay until the
 * end. Any thread may use this class.
 */
final class IoLoops {
    private static final Logger LOG = LoggerFactory.getLogger(IoLoops.class);
    private static final long CHECK_MS = 500;
    private static final double IDLE_LOAD = 0.01;

    private final int max;
    private final ByteBufAllocator pool;
    private final ThreadFactory threads = new DefaultThreadFactory("ottla-io");
    private final EventLoopGroup group;
    private final AtomicReference<State> state;
    private final AtomicInteger turn = new AtomicInteger();
    /** Owned by the first loop. */
    private final LoopPlan plan;

    private volatile int serving;

    /** Replaced whole, so that each order meets each loop once, and no loop is added after the end. */
    private record State(List<IoLoop> loops, List<Consumer<IoLoop>> orders, boolean hasEnded) {}

    IoLoops(ServerSettings settings, ByteBufAllocator pool) {
        this.max = settings.ioThreads();
        this.pool = pool;
        this.serving = settings.ioThreadsMin();
        this.plan = new LoopPlan(serving, max);
        this.group = new MultiThreadIoEventLoopGroup(serving, threads, NioIoHandler.newFactory()) {
            @Override
            public ChannelFuture register(Channel channel) {
                return inTurn().register(channel);
            }
        };
        List<IoLoop> first = new ArrayList<>();
        group.forEach(loop -> first.add(new IoLoop((EventLoop) loop, pool)));
        this.state = new AtomicReference<>(new State(List.copyOf(first), List.of(), false));
    }

    /** Chooses among the loops that serve connections. */
    EventLoop inTurn() {
        return at(Math.floorMod(turn.getAndIncrement(), serving)).eventLoop();
    }

    /** Registers accepted connections {@link #inTurn}. */
    EventLoopGroup group() {
        return group;
    }

    /** The loops that have started. */
    List<IoLoop> all() {
        return state.get().loops();
    }

    int serving() {
        return serving;
    }

    IoLoop of(EventLoop eventLoop) {
        return state.get().loops().stream()
                .filter(loop -> loop.eventLoop().equals(eventLoop))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a different loop for each index, as far as the limit allows. */
    IoLoop at(int index) {
        return started(index % max);
    }

    /** Like {@link #at}, but avoids the first loop, even if the limit is one. */
    IoLoop besideFirst(int index) {
        return started(1 + index % Math.max(1, max - 1));
    }

    private IoLoop started(int wanted) {
        State now = state.get();
        try {
            while (now.loops().size() <= wanted && !now.hasEnded()) {
                tryToAddLoop(now);
                now = state.get();
            }
        } catch (IllegalStateException | RejectedExecutionException noFileOrEnded) {
            LOG.debug("Could not start another I/O loop", noFileOrEnded);
        }
        return now.loops().get(wanted % now.loops().size());
    }

    private void tryToAddLoop(State before) {
        EventLoopGroup single = new MultiThreadIoEventLoopGroup(1, threads, NioIoHandler.newFactory());
        IoLoop added = new IoLoop(single.next(), pool);
        if (state.compareAndSet(before, new State(with(before.loops(), added), before.orders(), false))) {
            before.orders().forEach(order -> order.accept(added));
        } else {
            added.release();
            var unused = single.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
        }
    }

    private static <T> List<T> with(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    /** Applies an order to each loop, also to those that start later. */
    void forAll(Consumer<IoLoop> order) {
        state.updateAndGet(now -> new State(now.loops(), with(now.orders(), order), now.hasEnded()))
                .loops()
                .forEach(order);
    }

    /** Begins to move connections by the load, unless the number of loops is fixed. */
    void followLoad() {
        if (serving < max) {
            forAll(loop -> loop.eventLoop().execute(loop.load()::begin));
            LoopTimers.every(
                    state.get().loops().getFirst().eventLoop(),
                    CHECK_MS,
                    TimeUnit.MILLISECONDS,
                    () -> balance(takeLoads()));
        }
    }

    private double[] takeLoads() {
        List<IoLoop> loops = state.get().loops();
        double[] loads = new double[max];
        for (int index = 0; index < loops.size(); index++) {
            loads[index] = loops.get(index).load().take();
        }
        return loads;
    }

    /** Moves connections by the load of each loop. Called on the first loop. */
    void balance(double[] loads) {
        for (LoopPlan.Move move : plan.next(index -> loads[index])) {
            begin(move);
        }
        // A connection moves only after a response. By then, its target may have ceased to serve.
        for (int spare = Math.max(serving, plan.serving()); spare < loads.length; spare++) {
            if (loads[spare] > IDLE_LOAD) {
                begin(new LoopPlan.Move(spare, spare % plan.serving(), LoopPlan.Amount.ALL));
            }
        }
        serving = plan.serving();
    }

    private void begin(LoopPlan.Move move) {
        IoLoop from = at(move.from());
        IoLoop to = at(move.to());
        LateTasks.offer(from.eventLoop(), () -> from.handOver(move.amount(), to));
    }

    boolean hasEnded() {
        return state.get().hasEnded();
    }

    /** Ends the loops, and waits for them. */
    void end(Duration patience) {
        State last = state.updateAndGet(now -> new State(now.loops(), now.orders(), true));
        // A loop passes the tasks of a moved connection on. So none may end before all have run their waiting tasks.
        last.loops().stream()
                .map(loop -> loop.eventLoop().submit(() -> {}))
                .toList()
                .forEach(ran -> ran.awaitUninterruptibly(patience.toMillis()));
        last.loops().stream()
                .map(loop -> loop.eventLoop().shutdownGracefully(0, patience.toMillis(), TimeUnit.MILLISECONDS))
                .toList()
                .forEach(ended -> ended.awaitUninterruptibly(patience.toMillis()));
    }
}
