package io.ottla.broker.control.link;

import io.ottla.controller.decide.Reach;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The tagged fields in which a heartbeat tells its sender's {@link Reach}. An empty one is left out. Kafka ignores them.
 *
 * <pre>
 *   for each unreached broker:  │ id: int32 │ broker epoch: int64 │
 *   for each answering broker:  │ id: int32 │
 * </pre>
 */
public final class ReachFields {
    private static final int UNREACHED_BYTES = Integer.BYTES + Long.BYTES;

    private ReachFields() {}

    static List<RawTaggedField> of(Reach reach) {
        ByteBuffer unreached = ByteBuffer.allocate(reach.unreached().size() * UNREACHED_BYTES);
        reach.unreached().forEach((id, epoch) -> unreached.putInt(id).putLong(epoch));
        ByteBuffer answering = ByteBuffer.allocate(reach.answering().size() * Integer.BYTES);
        reach.answering().forEach(answering::putInt);
        return Stream.of(
                        new RawTaggedField(PrivateTags.UNREACHED, unreached.array()),
                        new RawTaggedField(PrivateTags.ANSWERING, answering.array()))
                .filter(field -> field.data().length > 0)
                .toList();
    }

    /** A field of an impossible length counts as absent. */
    public static Reach in(List<RawTaggedField> fields) {
        Map<Integer, Long> unreached = new TreeMap<>();
        read(fields, PrivateTags.UNREACHED, UNREACHED_BYTES, bytes -> unreached.put(bytes.getInt(), bytes.getLong()));
        Set<Integer> answering = new TreeSet<>();
        read(fields, PrivateTags.ANSWERING, Integer.BYTES, bytes -> answering.add(bytes.getInt()));
        return new Reach(unreached, answering);
    }

    private static void read(List<RawTaggedField> fields, int tag, int entryBytes, Consumer<ByteBuffer> entry) {
        for (RawTaggedField field : fields) {
            if (field.tag() == tag && field.data().length % entryBytes == 0) {
                for (ByteBuffer bytes = ByteBuffer.wrap(field.data()); bytes.hasRemaining(); ) {
                    entry.accept(bytes);
                }
            }
        }
    }
}
