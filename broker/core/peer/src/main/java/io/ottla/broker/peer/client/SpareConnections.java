package io.ottla.broker.peer.client;

import io.ottla.broker.peer.PeerAddress;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Keeps the connections of one user from one {@link ClusterClient} to the next, for a few seconds. A handshake and a login
 * cost a hundred times as much as a small request. Any thread may use it.
 */
public final class SpareConnections {
    private static final int COUNT_MAX = 8;
    private static final long IDLE_MS = 10_000;

    /** The latest is first. */
    private final BlockingDeque<Spare> spares = new LinkedBlockingDeque<>(COUNT_MAX);

    private final AtomicBoolean isSweeping = new AtomicBoolean();
    private final Executor threads;

    /** @param isOld set by a sweep. The next one closes the connection */
    private record Spare(PeerAddress address, BrokerConnection connection, AtomicBoolean isOld) {}

    /** @param threads runs a task that closes idle connections. An interrupt makes it close all */
    public SpareConnections(Executor threads) {
        this.threads = threads;
    }

    /** Returns a connection that has just responded, since a request such as Produce cannot be repeated on another. */
    Optional<BrokerConnection> take(PeerAddress address) throws SocketTimeoutException {
        for (Spare spare : spares) {
            if (spare.address().equals(address) && spares.remove(spare) && responds(spare.connection())) {
                return Optional.of(spare.connection());
            }
        }
        return Optional.empty();
    }

    /** A broker that hangs would only cost the timeout again. */
    private static boolean responds(BrokerConnection connection) throws SocketTimeoutException {
        try {
            connection.probe();
            return true;
        } catch (SocketTimeoutException silent) {
            connection.close();
            throw silent;
        } catch (IOException closed) {
            connection.close();
            return false;
        }
    }

    void keep(PeerAddress address, BrokerConnection connection) {
        while (!spares.offerFirst(new Spare(address, connection, new AtomicBoolean()))) {
            Optional.ofNullable(spares.pollLast())
                    .ifPresent(oldest -> oldest.connection().close());
        }
        sweepUnlessRunning();
    }

    private void sweepUnlessRunning() {
        if (!spares.isEmpty() && isSweeping.compareAndSet(false, true)) {
            try {
                threads.execute(this::sweep);
            } catch (RejectedExecutionException stopped) {
                close(_ -> true);
                isSweeping.set(false);
            }
        }
    }

    private void sweep() {
        try {
            while (!spares.isEmpty()) {
                Thread.sleep(IDLE_MS / 2);
                close(spare -> spare.isOld().getAndSet(true));
            }
        } catch (InterruptedException stopping) {
            close(_ -> true);
            Thread.currentThread().interrupt();
        }
        isSweeping.set(false);
        sweepUnlessRunning();
    }

    private void close(Predicate<Spare> isChosen) {
        for (Spare spare : spares) {
            if (isChosen.test(spare) && spares.remove(spare)) {
                spare.connection().close();
            }
        }
    }
}
