package io.ottla.storage.disk;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/**
 * A descriptor for {@link PageAdvice}, which is opened at its first use. A thread takes the descriptor out while it
 * uses it, so {@link #close} can never give its number to another file in the middle of a call. Any thread may use it.
 */
final class KeptDescriptor {
    private static final int ABSENT = -1;
    private static final int CLOSED = -2;

    private final Path file;

    /** The descriptor while no thread uses it; otherwise {@link #ABSENT} or {@link #CLOSED}. */
    private final AtomicInteger idle = new AtomicInteger(ABSENT);

    KeptDescriptor(Path file) {
        this.file = file;
    }

    /** Returns false if the file cannot be opened. */
    boolean use(IntConsumer call) {
        int kept = idle.getAndUpdate(state -> Math.min(state, ABSENT));
        int descriptor = kept >= 0 ? kept : PageAdvice.open(file);
        if (descriptor < 0) {
            return false;
        }
        try {
            call.accept(descriptor);
            return true;
        } finally {
            if (!idle.compareAndSet(ABSENT, descriptor)) {
                PageAdvice.close(descriptor);
            }
        }
    }

    void close() {
        int kept = idle.getAndSet(CLOSED);
        if (kept >= 0) {
            PageAdvice.close(kept);
        }
    }
}
