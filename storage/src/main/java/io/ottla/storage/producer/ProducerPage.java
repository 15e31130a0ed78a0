package io.ottla.storage.producer;

import io.ottla.wire.io.Varint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A few producers with neighbouring ids, packed without loss. Its summary lets a search skip it. Immutable.
 *
 * <pre>
 *   for each producer:  id - previous id (varint) │ length (uint8) │ {@link ProducerState#pack}
 * </pre>
 */
final class ProducerPage {
    static final int PRODUCERS_MAX = 64;

    /** This object, its array's header, and a reference. */
    private static final int OVERHEAD_BYTES = 80;

    private static final int PREFIX_BYTES_MAX = 11;

    final long firstId;
    final long lastId;
    final int count;
    /** The earliest last write of a producer without an open transaction. */
    final long oldestTimestampMs;

    final boolean hasOpenTransaction;
    /** True if some producer {@linkplain ProducerState#hadMarker had a marker}. */
    final boolean hasMarker;
    /** True if some producer {@linkplain ProducerState#hasOnlyMarkers has only markers}. */
    final boolean hasLoneMarker;

    private final byte[] bytes;

    /** @param states sorted by id, and at least one */
    ProducerPage(List<ProducerState> states) {
        firstId = states.getFirst().producerId();
        lastId = states.getLast().producerId();
        count = states.size();
        long oldestMs = Long.MAX_VALUE;
        boolean open = false;
        boolean marker = false;
        boolean loneMarker = false;
        for (ProducerState state : states) {
            oldestMs = state.inTransaction() ? oldestMs : Math.min(oldestMs, state.lastTimestampMs());
            open |= state.inTransaction();
            marker |= state.hadMarker();
            loneMarker |= state.hasOnlyMarkers();
        }
        oldestTimestampMs = oldestMs;
        hasOpenTransaction = open;
        hasMarker = marker;
        hasLoneMarker = loneMarker;
        bytes = pack(states);
    }

    private static byte[] pack(List<ProducerState> states) {
        ByteBuffer out = ByteBuffer.allocate(states.size() * (PREFIX_BYTES_MAX + ProducerState.PACKED_BYTES_MAX));
        long id = states.getFirst().producerId();
        for (ProducerState state : states) {
            Varint.writeUnsignedLong(out, state.producerId() - id);
            id = state.producerId();
            int lengthAt = out.position();
            state.pack(out.put((byte) 0));
            out.put(lengthAt, (byte) (out.position() - lengthAt - 1));
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Returns a copy of the producer's state, or null. */
    ProducerState find(long producerId) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long id = firstId;
        while (in.hasRemaining() && id <= producerId) {
            id += Varint.readUnsignedLong(in);
            int length = Byte.toUnsignedInt(in.get());
            if (id == producerId) {
                return ProducerState.unpack(id, in);
            }
            in.position(in.position() + length);
        }
        return null;
    }

    /** Returns copies of all states, sorted by id, in a list that the caller may change. */
    List<ProducerState> unpack() {
        List<ProducerState> states = new ArrayList<>(count);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long id = firstId;
        while (in.hasRemaining()) {
            id += Varint.readUnsignedLong(in);
            states.add(ProducerState.unpack(id, in.position(in.position() + 1)));
        }
        return states;
    }

    int heapBytes() {
        return OVERHEAD_BYTES + bytes.length;
    }
}
