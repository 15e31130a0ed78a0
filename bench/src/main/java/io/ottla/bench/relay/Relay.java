package io.ottla.bench.relay;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.Channel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/**
 * Passes TCP connections on loopback, and delays their bytes in both directions. Its threads block on sockets, so an idle
 * connection takes no CPU time. An interrupt ends a thread, and closes its socket.
 */
public final class Relay implements Closeable {
    private static final int BACKLOG = 1_024;

    private final Duration eachWay;
    private final ExecutorService threads = threads();

    public Relay(Duration eachWay) {
        this.eachWay = eachWay;
    }

    private static ExecutorService threads() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().daemon().name("relay").factory());
    }

    /** Opens a port that leads to {@code targetPort}, and returns it. */
    public int portTo(int targetPort) throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open().bind(loopback(0), BACKLOG);
        threads.execute(() -> accept(listener, targetPort));
        return listener.socket().getLocalPort();
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private void accept(ServerSocketChannel listener, int targetPort) {
        try (listener) {
            while (listener.isOpen()) {
                SocketChannel caller = listener.accept();
                try {
                    threads.execute(() -> serve(caller, targetPort));
                } catch (RejectedExecutionException closing) {
                    caller.close();
                }
            }
        } catch (ClosedChannelException closing) {
            // The relay is closed.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void serve(SocketChannel caller, int targetPort) {
        ExecutorService ofConnection = threads();
        try (caller;
                SocketChannel target = SocketChannel.open(loopback(targetPort))) {
            caller.setOption(StandardSocketOptions.TCP_NODELAY, true);
            target.setOption(StandardSocketOptions.TCP_NODELAY, true);
            DelayLine forth = new DelayLine(eachWay);
            DelayLine back = new DelayLine(eachWay);
            ofConnection.execute(() -> forth.fillFrom(caller));
            ofConnection.execute(() -> back.fillFrom(target));
            CompletionService<Channel> ends = new ExecutorCompletionService<>(ofConnection);
            ends.submit(() -> pass(forth, target));
            ends.submit(() -> pass(back, caller));
            ends.take().get();
            ends.take().get();
        } catch (IOException | ExecutionException gone) {
            // One side is down. The other one sees its connection close.
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } finally {
            ofConnection.shutdownNow();
        }
    }

    private static Channel pass(DelayLine line, SocketChannel to) throws IOException, InterruptedException {
        line.drainTo(to);
        return to.shutdownOutput();
    }

    /** Closes all ports and connections. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
