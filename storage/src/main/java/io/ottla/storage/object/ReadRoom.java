package io.ottla.storage.object;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap for objects and listings that are being read from a store, which may hold anything. Each read may take up to
 * the limit, and all reads together a third more. A small read never fails because of others. Any thread may use it.
 */
public final class ReadRoom {
    private static final int SMALL_READS_IN_LIMIT = 64;

    private final long limitBytes;
    private final AtomicLong takenBytes = new AtomicLong();

    public ReadRoom(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** A quarter of the heap. */
    public static ReadRoom ofNode() {
        return new ReadRoom(Runtime.getRuntime().maxMemory() / 4);
    }

    /** Most of the heap, since a command keeps little else. */
    public static ReadRoom ofCommand() {
        return new ReadRoom(Runtime.getRuntime().maxMemory() / 3 * 2);
    }

    public long limitBytes() {
        return limitBytes;
    }

    public Claim forObject(String key) {
        return new Claim("the object " + key);
    }

    public Claim forListing(String prefix) {
        return new Claim("the listing of " + prefix + "*");
    }

    /** The heap of one read. The reader takes bytes before it allocates them. For use by one thread. */
    public final class Claim implements AutoCloseable {
        private final String subject;
        private long bytes;

        private Claim(String subject) {
            this.subject = subject;
        }

        /**
         * Adds to the claim.
         *
         * @throws TooLargeException when this read alone is past the limit
         * @throws IOException when other reads have the room for now
         */
        public void take(long moreBytes) throws IOException {
            if (moreBytes > limitBytes - bytes) {
                throw new TooLargeException(subject + " is too large for this heap, where it may take "
                        + (limitBytes >> 10) + " KiB. Unless it is damaged, raise OTTLA_HEAP");
            }
            bytes += moreBytes;
            boolean isFull = takenBytes.addAndGet(moreBytes) > limitBytes + limitBytes / 3;
            if (isFull && bytes > limitBytes / SMALL_READS_IN_LIMIT) {
                throw new IOException("other reads leave no heap for " + subject + ". If this lasts, raise OTTLA_HEAP");
            }
        }

        public long bytes() {
            return bytes;
        }

        /** Gives back all that was taken since {@link #bytes} had this value. */
        public void shrinkTo(long earlierBytes) {
            takenBytes.addAndGet(earlierBytes - bytes);
            bytes = earlierBytes;
        }

        @Override
        public void close() {
            shrinkTo(0);
        }
    }
}
