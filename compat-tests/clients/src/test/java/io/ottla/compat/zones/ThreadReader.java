package io.ottla.compat.zones;

import java.util.function.LongConsumer;

/** A consumer on a thread of the test. */
final class ThreadReader implements Reader {
    private final Thread thread;
    private volatile long nextOffset;
    private volatile String errors = "";

    interface Loop {
        /** Passes the offset of each record to {@code got}, until the thread is interrupted. */
        void read(LongConsumer got) throws Exception;
    }

    ThreadReader(Loop loop) {
        thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                loop.read(this::got);
            } catch (Exception e) {
                errors = e + ", caused by " + e.getCause();
            }
        });
    }

    /** A skipped record ends the progress. */
    private void got(long offset) {
        if (offset == nextOffset) {
            nextOffset = offset + 1;
        }
    }

    @Override
    public long nextOffset() {
        return nextOffset;
    }

    @Override
    public String errors() {
        return errors;
    }

    @Override
    public void stop() {
        thread.interrupt();
    }
}
