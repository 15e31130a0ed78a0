package io.ottla.broker.status.use;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One broker's notes, as a tagged field of DescribeCluster. Kafka and earlier releases ignore the question.
 *
 * <pre>
 *   broker id, its time of day   int32, int64
 *   until the end                topic id: uuid; last write, last read, known since: int64
 * </pre>
 */
public record UseField(int brokerId, Map<Uuid, Use> topics) {
    private static final int TAG = PrivateTags.TOPIC_USE;
    private static final int TOPIC_BYTES = 5 * Long.BYTES;

    List<RawTaggedField> toFields(long nowMs) {
        byte[] bytes = new byte[Integer.BYTES + Long.BYTES + TOPIC_BYTES * topics.size()];
        WireWriter out = new WireWriter(ByteBuffer.wrap(bytes));
        out.writeInt32(brokerId);
        out.writeInt64(nowMs);
        topics.forEach((id, use) -> {
            out.writeUuid(id);
            write(out, use);
        });
        return List.of(new RawTaggedField(TAG, bytes));
    }

    /** Returns the times by the caller's clock, so that a wrong clock makes no topic look older. */
    public static Optional<UseField> ask(BrokerCalls broker, ClientClock clock) throws IOException {
        return Nodes.ownFields(broker, List.of(new RawTaggedField(TAG, new byte[0]))).stream()
                .filter(field -> field.tag() == TAG)
                .findFirst()
                .map(field -> read(new WireReader(ByteBuffer.wrap(field.data())), clock.nowMs()));
    }

    private static UseField read(WireReader in, long nowMs) {
        int brokerId = in.readInt32();
        long aheadMs = nowMs - in.readInt64();
        Map<Uuid, Use> topics = new HashMap<>();
        while (in.remaining() > 0) {
            topics.put(in.readUuid(), readUse(in).shifted(aheadMs));
        }
        return new UseField(brokerId, topics);
    }

    static void write(WireWriter out, Use use) {
        out.writeInt64(use.writeMs());
        out.writeInt64(use.readMs());
        out.writeInt64(use.knownSinceMs());
    }

    static Use readUse(WireReader in) {
        return new Use(in.readInt64(), in.readInt64(), in.readInt64());
    }
}
