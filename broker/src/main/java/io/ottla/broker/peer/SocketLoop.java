package io.ottla.broker.peer;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A loop of Netty, with real sockets and the system's clock. */
public record SocketLoop(EventLoop loop, ByteBufAllocator buffers) implements PeerLoop {
    public SocketLoop(EventLoop loop) {
        this(loop, ByteBufAllocator.DEFAULT);
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(task);
    }

    @Override
    public void after(long delayMs, Runnable task) {
        var unused = loop.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }

    @Override
    public long steadyMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public PeerCalls connections(PeerSettings settings, RandomGenerator random) {
        return new Peers(this, settings, random, InetAddress::getAllByName);
    }

    @Override
    public WatchedPort watch(PeerAddress node, Consumer<WatchedPort.State> onChange) {
        return new PortWatch(loop, node, InetAddress::getAllByName, onChange);
    }
}
