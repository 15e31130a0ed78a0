package io.ottla.broker.rest.http;

import io.ottla.broker.net.share.Claim;
import io.ottla.broker.net.share.SharedLimit;
import io.ottla.broker.rest.form.Problem;
import io.ottla.storage.budget.Sender;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Limits the heap of the requests that are being decoded or stored. Senders take turns. Any thread may use it. */
public final class HeapRoom {
    private static final long PATIENCE_MS = 10_000;

    /** A body is in turn a text of two bytes a character, its bytes, and a batch. */
    private static final int BYTES_FACTOR = 5;

    /** For the objects of one record or header, and of its report. */
    private static final int OBJECT_BYTES = 1_000;

    /** Large values have many objects, which take no heap of their own. A request has fewer records and headers. */
    private static final int OBJECTS_MAX = 20_000;

    private final SharedLimit limit;

    public HeapRoom(long heapBytes) {
        limit = new SharedLimit(heapBytes / 16, heapBytes / 32);
    }

    /** Waits until there is room for the records in some JSON. */
    Place enter(Sender sender, ByteBuffer json) throws InterruptedException {
        long bytes = (long) BYTES_FACTOR * json.remaining() + (long) OBJECT_BYTES * objectsIn(json);
        Optional<Claim> atOnce = limit.take(sender, bytes);
        return new Place(atOnce.isPresent() ? atOnce.get() : await(sender, bytes), json.remaining());
    }

    private static int objectsIn(ByteBuffer json) {
        int count = 0;
        for (int index = json.position(); index < json.limit() && count < OBJECTS_MAX; index++) {
            count += json.get(index) == '{' ? 1 : 0;
        }
        return count;
    }

    private Claim await(Sender sender, long bytes) throws InterruptedException {
        var granted = new CountDownLatch(1);
        Claim claim = limit.await(sender, bytes, _ -> granted.countDown());
        try {
            if (!granted.await(PATIENCE_MS, TimeUnit.MILLISECONDS) && claim.withdraw()) {
                throw full();
            }
            return claim;
        } catch (InterruptedException stopping) {
            claim.close();
            throw stopping;
        }
    }

    private static Problem full() {
        return new Problem(
                Problem.BUSY, "The heap for records over HTTP is in use. Try again, or send smaller batches");
    }

    /** The room of one request. Used by its thread. */
    final class Place implements AutoCloseable {
        private final List<Claim> claims = new ArrayList<>();
        private long paidBytes;
        private long encodedBytes;

        private Place(Claim first, int jsonBytes) {
            claims.add(first);
            paidBytes = 2L * jsonBytes;
        }

        /** Counts the bytes that a schema has made. It cannot wait for more room, since it holds some. */
        void addEncoded(int bytes) {
            if (encodedBytes + bytes > paidBytes) {
                long more = Math.max(paidBytes, bytes);
                // The bytes are copied once more, into a batch.
                claims.add(limit.take(claims.getFirst().sender(), 2 * more).orElseThrow(HeapRoom::full));
                paidBytes += more;
            }
            encodedBytes += bytes;
        }

        @Override
        public void close() {
            claims.forEach(Claim::close);
        }
    }
}
