package io.ottla.broker.security.oauth;

import java.net.HttpURLConnection;
import java.net.URLConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Limits the time for a whole HTTP request. Java's own limits are for single reads, so a server that sends a byte now
 * and then would never exceed them.
 */
public final class TimeLimit implements AutoCloseable {
    private final CompletableFuture<Void> end;
    private volatile boolean isOver;

    /**
     * Starts to count the time.
     *
     * @param connection is disconnected after {@code limitMs}, unless the limit is closed before
     * @param background runs the disconnection, which may block
     */
    public TimeLimit(URLConnection connection, long limitMs, Executor background) {
        end = CompletableFuture.runAsync(
                () -> {
                    isOver = true;
                    if (connection instanceof HttpURLConnection http) {
                        http.disconnect();
                    }
                },
                CompletableFuture.delayedExecutor(limitMs, TimeUnit.MILLISECONDS, background));
    }

    public boolean isOver() {
        return isOver;
    }

    /** Removes the limit. The connection stays open. */
    @Override
    public void close() {
        end.cancel(false);
    }
}
