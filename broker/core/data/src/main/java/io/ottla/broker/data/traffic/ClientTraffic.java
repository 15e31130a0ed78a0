package io.ottla.broker.data.traffic;

import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Sizes;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The batches that clients have sent to a partition since its watch began. A DescribeProducers request for one partition
 * asks for them with a tagged field, which Kafka ignores. In the answer, the partition's field holds:
 *
 * <pre>
 *   records, bytes       int64 each, of all clients
 *   until the end:
 *     client id, user    compact strings
 *     records, bytes     int64 each
 * </pre>
 *
 * @param clients the largest clients
 */
public record ClientTraffic(Volume total, Map<ClientName, Volume> clients) {
    private static final int TAG = PrivateTags.CLIENT_TRAFFIC;

    private static final int VOLUME_BYTES = 2 * Long.BYTES;

    /** The tagged fields of a request that asks for the clients. */
    public static final List<RawTaggedField> WANTED = List.of(new RawTaggedField(TAG, new byte[0]));

    /** The traffic between an earlier answer and this one. */
    public ClientTraffic since(ClientTraffic earlier) {
        Map<ClientName, Volume> added = new LinkedHashMap<>(clients);
        added.replaceAll((client, sum) -> sum.minus(earlier.clients.getOrDefault(client, Volume.NONE)));
        return new ClientTraffic(total.minus(earlier.total), added);
    }

    public static Optional<ClientTraffic> in(List<RawTaggedField> fields) {
        return fields.stream()
                .filter(field -> field.tag() == TAG)
                .findFirst()
                .map(field -> read(new WireReader(ByteBuffer.wrap(field.data()))));
    }

    private static ClientTraffic read(WireReader in) {
        Volume total = new Volume(in.readInt64(), in.readInt64());
        Map<ClientName, Volume> clients = new LinkedHashMap<>();
        while (in.remaining() > 0) {
            clients.put(
                    new ClientName(in.readString(true, false, "clientId"), in.readString(true, false, "user")),
                    new Volume(in.readInt64(), in.readInt64()));
        }
        return new ClientTraffic(total, clients);
    }

    public List<RawTaggedField> toFields() {
        int size = VOLUME_BYTES;
        for (ClientName client : clients.keySet()) {
            size += Sizes.string(true, client.clientId()) + Sizes.string(true, client.user()) + VOLUME_BYTES;
        }
        byte[] bytes = new byte[size];
        WireWriter out = new WireWriter(ByteBuffer.wrap(bytes));
        write(out, total);
        clients.forEach((client, sum) -> {
            out.writeString(true, false, client.clientId(), "clientId");
            out.writeString(true, false, client.user(), "user");
            write(out, sum);
        });
        return List.of(new RawTaggedField(TAG, bytes));
    }

    private static void write(WireWriter out, Volume volume) {
        out.writeInt64(volume.records());
        out.writeInt64(volume.bytes());
    }
}
