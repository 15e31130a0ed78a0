package io.ottla.broker.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.util.AttributeKey;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Client;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.refusal.Refusals;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the connections to one listener. Closes a new connection if its IP address has too many, or is over its
 * {@link AddressQuota}. Pauses while
 * {@link Admission} has no room, or when clients connect too fast. During a pause, new clients queue in the kernel.
 * Owned by the I/O loop that accepts connections.
 */
final class AcceptGate extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(AcceptGate.class);

    /** Set on a connection that was accepted without a place. */
    static final AttributeKey<Claim> CLAIM = AttributeKey.valueOf(AcceptGate.class, "claim");

    /** How often a full gate checks if it may accept connections again. */
    private static final long PLACE_POLL_MS = 10;

    /** The shortest time between two warnings about a full gate. */
    private static final long FULL_LOG_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    /** Each held connection takes a file. Those beyond this number are closed at once. */
    private static final int HELD_MAX = 64;

    /** Connections over their quota. They are closed late, so that their clients do not return at once. */
    private final Set<Channel> held = new HashSet<>();

    private final String listenerName;
    private final Admission.Door door;
    private final ConnectionPlaces places;
    private final Admission admission;
    private final Supplier<Refusals> refusals;

    private long secondStartNs;
    private int acceptedThisSecond;
    private long fullLoggedNs = System.nanoTime() - FULL_LOG_INTERVAL_NS;

    /** Calls {@link Admission.Ticket#claim} from any thread. */
    @FunctionalInterface
    interface Claim {
        void make(boolean isOwn, Runnable whenServed);
    }

    AcceptGate(Admission.Door door, ConnectionPlaces places, Admission admission, Supplier<Refusals> refusals) {
        this.refusals = refusals;
        this.listenerName = door.listenerName();
        this.door = door;
        this.admission = admission;
        this.places = places;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Channel child = (Channel) message;
        InetSocketAddress remote = (InetSocketAddress) child.remoteAddress();
        if (remote == null) {
            // The client has disconnected already.
            child.unsafe().closeForcibly();
            return;
        }
        InetAddress address = remote.getAddress();
        long throttleMs = places.quota().charge(address);
        if (throttleMs > 0) {
            refuse(remote, "its address is over its quota connection_creation_rate");
            closeLater(context.channel(), child, throttleMs);
            return;
        }
        if (!places.take(address)) {
            refuse(
                    remote,
                    "max.connections.per.ip gives its address a limit of " + places.limitOf(address) + " connections");
            child.unsafe().closeForcibly();
            return;
        }
        EventLoop own = context.channel().eventLoop();
        Admission.Ticket ticket = admission.enter(door, steadyMs(), () -> displace(child));
        if (!ticket.isServed()) {
            child.attr(CLAIM).set((isOwn, whenServed) -> LateTasks.offer(own, () -> ticket.claim(isOwn, whenServed)));
        }
        child.closeFuture().addListener(closed -> {
            LateTasks.offer(own, ticket::leave);
            places.giveBack(address);
        });
        context.fireChannelRead(child);
        pauseIfNeeded(context.channel());
    }

    private void refuse(InetSocketAddress remote, String why) {
        var client = new Client("", remote.getAddress().getHostAddress(), remote.getPort(), listenerName, "", "", "");
        refusals.get().add(client, new Refusal(Cause.TOO_MANY_CONNECTIONS, why));
    }

    private static void displace(Channel child) {
        LOG.debug(
                "Closed the connection of {}: it waits for a place, and a newer one needs its room",
                child.remoteAddress());
        ChannelFuture unused = child.close();
    }

    private void closeLater(Channel server, Channel child, long delayMs) {
        if (held.size() >= HELD_MAX) {
            child.unsafe().closeForcibly();
            return;
        }
        held.add(child);
        LoopTimers.after(server.eventLoop(), delayMs, TimeUnit.MILLISECONDS, () -> {
            if (held.remove(child)) {
                child.unsafe().closeForcibly();
            }
        });
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        held.forEach(child -> child.unsafe().closeForcibly());
        held.clear();
        context.fireChannelInactive();
    }

    private void pauseIfNeeded(Channel server) {
        if (!admission.hasPlace(door)) {
            logThatItIsFull();
        }
        if (!admission.makeRoom(door, steadyMs())) {
            server.config().setAutoRead(false);
            LoopTimers.after(server.eventLoop(), PLACE_POLL_MS, TimeUnit.MILLISECONDS, () -> acceptWhenFree(server));
        } else if (countTowardsRate()) {
            server.config().setAutoRead(false);
            long waitNs = secondStartNs + TimeUnit.SECONDS.toNanos(1) - System.nanoTime();
            LoopTimers.after(server.eventLoop(), waitNs, TimeUnit.NANOSECONDS, () -> acceptWhenFree(server));
        }
    }

    private static long steadyMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void logThatItIsFull() {
        long nowNs = System.nanoTime();
        if (nowNs - fullLoggedNs < FULL_LOG_INTERVAL_NS) {
            return;
        }
        fullLoggedNs = nowNs;
        if (admission.isListenerFull(listenerName)) {
            LOG.warn(
                    "{} has the {} connections that its own max.connections allows; new clients wait until one ends",
                    listenerName,
                    places.maxOf(listenerName));
        } else {
            LOG.warn(
                    "The broker has the {} connections that max.connections and the limit on open files allow;"
                            + " new clients of {} wait until one ends",
                    places.max(),
                    listenerName);
        }
    }

    private void acceptWhenFree(Channel server) {
        if (!admission.makeRoom(door, steadyMs())) {
            LoopTimers.after(server.eventLoop(), PLACE_POLL_MS, TimeUnit.MILLISECONDS, () -> acceptWhenFree(server));
        } else if (server.isOpen()) {
            server.config().setAutoRead(true);
        }
    }

    /** Counts a connection. Returns true if the listener may accept no more in this second. */
    private boolean countTowardsRate() {
        int acceptedPerSecondMax = places.acceptedPerSecondMax(listenerName);
        if (acceptedPerSecondMax == Integer.MAX_VALUE) {
            return false;
        }
        long nowNs = System.nanoTime();
        if (nowNs - secondStartNs >= TimeUnit.SECONDS.toNanos(1)) {
            secondStartNs = nowNs;
            acceptedThisSecond = 0;
        }
        acceptedThisSecond++;
        return acceptedThisSecond >= acceptedPerSecondMax;
    }
}
