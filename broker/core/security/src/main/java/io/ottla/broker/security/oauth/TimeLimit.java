package io.ottla.broker.security.oauth;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URLConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Limits the time for a whole HTTP request. Java's own limits are for single reads, so a server that sends a byte now
 * and then would never exceed them.
 */
public final class TimeLimit implements AutoCloseable {
    private static final int PART_BYTES = 8192;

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

    /** Reads the body, but stops soon after {@code bytesMax} bytes. The caller refuses a longer body. */
    public byte[] read(InputStream body, int bytesMax) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] part = new byte[PART_BYTES];
        int count = body.read(part);
        while (count >= 0 && all.size() <= bytesMax) {
            all.write(part, 0, count);
            if (isOver) {
                throw new SocketTimeoutException("the response takes too long");
            }
            count = body.read(part);
        }
        return all.toByteArray();
    }

    /** Removes the limit. The connection stays open. */
    @Override
    public void close() {
        end.cancel(false);
    }
}
