package io.ottla.broker.api.sign;

import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Client;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.refusal.Tally;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Sizes;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A tagged field of DescribeCluster, by which a client asks a broker for its recent refusals. It goes with a {@link
 * SignsField}. DescribeQuorum has the same field, for the active controller. Kafka and earlier releases ignore it. In the response, the field holds:
 *
 * <pre>
 *   until the end:
 *     count, age in milliseconds                     int64
 *     port                                           int32
 *     user, address, listener, protocol, client id   compact strings
 *     software                                       compact string
 *     cause, kind of resource, resource, detail      compact strings; the kind is empty if there is no resource
 * </pre>
 */
public final class RefusalsField {
    private static final int NUMBERS_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private RefusalsField() {}

    public static RawTaggedField question() {
        return new RawTaggedField(PrivateTags.REFUSALS, new byte[0]);
    }

    public static RawTaggedField of(List<Tally> tallies) {
        int textBytes = tallies.stream()
                .flatMap(tally -> texts(tally).stream())
                .mapToInt(text -> Sizes.string(true, text))
                .sum();
        byte[] bytes = new byte[tallies.size() * NUMBERS_BYTES + textBytes];
        WireWriter out = new WireWriter(ByteBuffer.wrap(bytes));
        for (Tally tally : tallies) {
            out.writeInt64(tally.count());
            out.writeInt64(tally.ageMs());
            out.writeInt32(tally.client().port());
            texts(tally).forEach(text -> out.writeString(true, false, text, "refusal"));
        }
        return new RawTaggedField(PrivateTags.REFUSALS, bytes);
    }

    private static List<String> texts(Tally tally) {
        Client client = tally.client();
        Refusal refusal = tally.latest();
        return List.of(
                client.user(),
                client.address(),
                client.listener(),
                client.protocol(),
                client.clientId(),
                client.software(),
                refusal.cause().id(),
                refusal.resource().map(named -> named.kind().name()).orElse(""),
                refusal.resource().map(Refusal.Resource::name).orElse(""),
                refusal.detail());
    }

    /** Returns none if the broker does not tell its refusals. */
    public static List<Tally> in(List<RawTaggedField> ofResponse) {
        List<Tally> tallies = new ArrayList<>();
        for (RawTaggedField field : ofResponse) {
            if (field.tag() == PrivateTags.REFUSALS) {
                WireReader in = new WireReader(ByteBuffer.wrap(field.data()));
                while (in.remaining() > 0) {
                    tallies.add(read(in));
                }
            }
        }
        return tallies;
    }

    private static Tally read(WireReader in) {
        long count = in.readInt64();
        long ageMs = in.readInt64();
        int port = in.readInt32();
        var client = new Client(text(in), text(in), port, text(in), text(in), text(in), text(in));
        Cause cause = Cause.withId(text(in));
        String kindName = text(in);
        String name = text(in);
        Optional<Refusal.Resource> resource = Arrays.stream(ResourceKind.values())
                .filter(kind -> kind.name().equals(kindName))
                .findFirst()
                .map(kind -> new Refusal.Resource(kind, name));
        return new Tally(client, new Refusal(cause, resource, text(in)), count, ageMs);
    }

    private static String text(WireReader in) {
        return in.readString(true, false, "refusal");
    }
}
