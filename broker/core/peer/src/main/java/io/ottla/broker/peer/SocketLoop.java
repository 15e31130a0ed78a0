package io.ottla.broker.peer;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A loop of Netty, with real sockets and the system's clock.
 *
 * @param sockets opens a socket, or throws if the process has no file left for it
 */
public record SocketLoop(EventLoop loop, ByteBufAllocator buffers, ChannelFactory<Channel> sockets)
        implements PeerLoop {
    public SocketLoop(EventLoop loop, ByteBufAllocator buffers) {
        this(loop, buffers, NioSocketChannel::new);
    }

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
    public PeerCalls open(PeerSettings settings, RandomGenerator random) {
        return new Peers(this, settings, random, InetAddress::getAllByName);
    }

    @Override
    public WatchedPort watch(PeerAddress node, Consumer<WatchedPort.State> onChange) {
        return new PortWatch(this, node, InetAddress::getAllByName, onChange);
    }
}
