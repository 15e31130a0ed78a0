package io.ottla.broker.status.traffic;

import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.broker.metrics.traffic.TrafficAmount;
import io.ottla.broker.metrics.traffic.TrafficReport;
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
 * A tagged field of DescribeCluster with one broker's traffic by user and client id. Kafka, earlier releases and brokers
 * without accounting respond without the field. In the response, it holds:
 *
 * <pre>
 *   has all users            bool
 *   other users              rates
 *   int32 times a user:      compact string, the rates of the user's other clients
 *   int32 times a client:    client id, user: compact strings, rates
 *
 *   rates = received bytes, sent bytes, requests, throttled milliseconds: float32 each, for one second
 * </pre>
 *
 * <p>A reader ignores further bytes.
 *
 * @param hasAllUsers false if the field has only the traffic of the user who has asked
 */
public record TrafficField(TrafficReport rates, boolean hasAllUsers) {
    private static final int TAG = PrivateTags.TRAFFIC_BY_USER;
    private static final int RATES_BYTES = 4 * Float.BYTES;

    /** The tagged fields of a request for the last seconds. */
    public static final List<RawTaggedField> WANTED = List.of(new RawTaggedField(TAG, new byte[0]));

    public RawTaggedField toField() {
        int size = 1 + RATES_BYTES + 2 * Integer.BYTES;
        for (String user : rates.otherClients().keySet()) {
            size += Sizes.string(true, user) + RATES_BYTES;
        }
        for (ClientName client : rates.clients().keySet()) {
            size += Sizes.string(true, client.clientId()) + Sizes.string(true, client.user()) + RATES_BYTES;
        }
        byte[] bytes = new byte[size];
        WireWriter out = new WireWriter(ByteBuffer.wrap(bytes));
        out.writeBool(hasAllUsers);
        write(out, rates.otherUsers());
        out.writeInt32(rates.otherClients().size());
        rates.otherClients().forEach((user, amount) -> {
            out.writeString(true, false, user, "user");
            write(out, amount);
        });
        out.writeInt32(rates.clients().size());
        rates.clients().forEach((client, amount) -> {
            out.writeString(true, false, client.clientId(), "clientId");
            out.writeString(true, false, client.user(), "user");
            write(out, amount);
        });
        return new RawTaggedField(TAG, bytes);
    }

    private static void write(WireWriter out, TrafficAmount amount) {
        for (double rate :
                List.of(amount.receivedBytes(), amount.sentBytes(), amount.requests(), amount.throttledMs())) {
            out.writeInt32(Float.floatToIntBits((float) rate));
        }
    }

    /** Returns empty if the broker does not count. */
    public static Optional<TrafficField> in(List<RawTaggedField> ofResponse) {
        return ofResponse.stream()
                .filter(field -> field.tag() == TAG)
                .findFirst()
                .map(field -> read(new WireReader(ByteBuffer.wrap(field.data()))));
    }

    private static TrafficField read(WireReader in) {
        boolean hasAllUsers = in.readBool();
        TrafficAmount otherUsers = readRates(in);
        Map<String, TrafficAmount> otherClients = new LinkedHashMap<>();
        for (int left = in.readInt32(); left > 0; left--) {
            otherClients.put(in.readString(true, false, "user"), readRates(in));
        }
        Map<ClientName, TrafficAmount> clients = new LinkedHashMap<>();
        for (int left = in.readInt32(); left > 0; left--) {
            var client = new ClientName(in.readString(true, false, "clientId"), in.readString(true, false, "user"));
            clients.put(client, readRates(in));
        }
        return new TrafficField(new TrafficReport(clients, otherClients, otherUsers), hasAllUsers);
    }

    private static TrafficAmount readRates(WireReader in) {
        return new TrafficAmount(readRate(in), readRate(in), readRate(in), readRate(in));
    }

    private static double readRate(WireReader in) {
        return Float.intBitsToFloat(in.readInt32());
    }
}
