package io.ottla.broker.net;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The I/O loops of a server. Further ones start when the {@link LoopPlan} or a caller asks for them, and stay until the
 * end. Any thread may use this class.
 *
 * <p>An application that embeds the broker may use Netty 4.1, for example with Spring Boot 3. Netty 4.2 deprecates
 * {@code NioEventLoopGroup}, but 4.1 lacks the successor.
 */
@SuppressWarnings("deprecation")
final class IoLoops {
    private static final Logger LOG = LoggerFactory.getLogger(IoLoops.class);
    private static final long CHECK_MS = 500;

    private final int max;
    private final ByteBufAllocator pool;
    private final ThreadFactory threads = new DefaultThreadFactory("ottla-io");
    private final EventLoopGroup group;
    private final List<IoLoop> loops = new CopyOnWriteArrayList<>();
    private final List<Consumer<IoLoop>> orders = new ArrayList<>();
    private final AtomicInteger turn = new AtomicInteger();
    /** Owned by the first loop. */
    private final LoopPlan plan;

    private volatile int serving;
    private volatile boolean hasEnded;

    IoLoops(ServerSettings settings, ByteBufAllocator pool) {
        this.max = settings.ioThreads();
        this.pool = pool;
        this.serving = settings.ioThreadsMin();
        this.plan = new LoopPlan(serving, max);
        this.group = new NioEventLoopGroup(serving, threads) {
            @Override
            public ChannelFuture register(Channel channel) {
                return inTurn().register(channel);
            }
        };
        group.forEach(loop -> loops.add(new IoLoop((EventLoop) loop, pool)));
    }

    /** Chooses among the loops that serve connections. */
    EventLoop inTurn() {
        return at(Math.floorMod(turn.getAndIncrement(), serving)).eventLoop();
    }

    /** Registers accepted connections {@link #inTurn}. */
    EventLoopGroup group() {
        return group;
    }

    int serving() {
        return serving;
    }

    IoLoop of(EventLoop eventLoop) {
        return loops.stream()
                .filter(loop -> loop.eventLoop().equals(eventLoop))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a different loop for each index, as far as the limit allows. */
    synchronized IoLoop at(int index) {
        try {
            while (loops.size() <= index % max && !hasEnded) {
                IoLoop added = new IoLoop(new NioEventLoopGroup(1, threads).next(), pool);
                orders.forEach(order -> order.accept(added));
                loops.add(added);
            }
        } catch (IllegalStateException noFile) {
            LOG.debug("Could not start another I/O loop", noFile);
        }
        return loops.get(index % max % loops.size());
    }

    /** Applies an order to each loop, also to those that start later. */
    synchronized void forAll(Consumer<IoLoop> order) {
        orders.add(order);
        loops.forEach(order);
    }

    /** Begins to move connections by the load, unless the number of loops is fixed. */
    void followLoad() {
        if (serving < max) {
            forAll(loop -> loop.eventLoop().execute(loop.load()::begin));
            LoopTimers.every(loops.getFirst().eventLoop(), CHECK_MS, TimeUnit.MILLISECONDS, this::balance);
        }
    }

    private void balance() {
        double[] loads = new double[max];
        for (int index = 0; index < loops.size(); index++) {
            loads[index] = loops.get(index).load().take();
        }
        for (LoopPlan.Move move : plan.next(index -> loads[index])) {
            IoLoop from = at(move.from());
            IoLoop to = at(move.to());
            LateTasks.offer(from.eventLoop(), () -> from.handOver(move.amount(), to));
        }
        serving = plan.serving();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Ends the loops, and waits for them. */
    void end(Duration patience) {
        synchronized (this) {
            hasEnded = true;
        }
        loops.stream()
                .map(loop -> loop.eventLoop().shutdownGracefully(0, patience.toMillis(), TimeUnit.MILLISECONDS))
                .toList()
                .forEach(ended -> ended.awaitUninterruptibly(patience.toMillis()));
    }
}
