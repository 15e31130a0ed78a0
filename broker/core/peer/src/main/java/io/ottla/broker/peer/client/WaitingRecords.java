package io.ottla.broker.peer.client;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Ottla's own tagged field, by which a backup or a mirror reads the records of a delayed topic that are not yet due.
 * The client needs DescribeConfigs on the cluster, beside its right to the topic. Without it, the client gets what a
 * consumer gets.
 *
 * <pre>
 *   Fetch         the ids of the topics, 16 bytes each. A copy that has no delay yet must not get records early
 *   ListOffsets   empty
 *   a response    one byte: 1 if the client has the right, or else 0
 * </pre>
 */
public final class WaitingRecords {
    private static final int ID_BYTES = 2 * Long.BYTES;

    /** A broker's reply to the field. */
    public enum Grant {
        GIVEN,
        FORBIDDEN,
        /** The broker runs Kafka, or a release up to 1.4.0. */
        UNKNOWN;

        public static Grant in(List<RawTaggedField> ofResponse) {
            return dataIn(ofResponse)
                    .map(data -> data.hasRemaining() && data.get() == 1 ? GIVEN : FORBIDDEN)
                    .orElse(UNKNOWN);
        }

        /** @param user the words for the client's user */
        public String advice(String user) {
            return this == FORBIDDEN
                    ? "Give " + user + " DescribeConfigs on the cluster."
                    : "Upgrade the brokers that have these records.";
        }
    }

    private WaitingRecords() {}

    /** Returns the tagged fields of a Fetch. It has none without topics, so other brokers get a plain request. */
    public static List<RawTaggedField> ofFetch(Collection<Uuid> topicIds) {
        ByteBuffer data = ByteBuffer.allocate(ID_BYTES * topicIds.size());
        topicIds.forEach(id -> data.putLong(id.mostSignificantBits()).putLong(id.leastSignificantBits()));
        return topicIds.isEmpty() ? List.of() : fields(data.array());
    }

    public static ListOffsetsRequest addTo(ListOffsetsRequest request) {
        return request.unknownTaggedFields(fields(new byte[0]));
    }

    public static List<RawTaggedField> ofResponse(boolean isGiven) {
        return fields(new byte[] {(byte) (isGiven ? 1 : 0)});
    }

    public static boolean areAskedFor(List<RawTaggedField> ofRequest) {
        return !ofRequest.isEmpty() && dataIn(ofRequest).isPresent();
    }

    public static Set<Uuid> topicsIn(FetchRequest request) {
        Set<Uuid> ids = new HashSet<>();
        dataIn(request.unknownTaggedFields()).ifPresent(data -> {
            while (data.remaining() >= ID_BYTES) {
                ids.add(new Uuid(data.getLong(), data.getLong()));
            }
        });
        return ids;
    }

    /** Asks a broker whether this client may read waiting records. The broker must be as new as Kafka 2.8. */
    public static Grant grantAt(BrokerCalls brokers, int brokerId) throws IOException {
        ListOffsetsRequest request = addTo(new ListOffsetsRequest().replicaId(-1));
        return Grant.in(
                brokers.ask(brokerId, request, ListOffsetsResponse.class).unknownTaggedFields());
    }

    private static List<RawTaggedField> fields(byte[] data) {
        return List.of(new RawTaggedField(PrivateTags.WAITING_RECORDS, data));
    }

    private static Optional<ByteBuffer> dataIn(List<RawTaggedField> fields) {
        return fields.stream()
                .filter(field -> field.tag() == PrivateTags.WAITING_RECORDS)
                .findFirst()
                .map(field -> ByteBuffer.wrap(field.data()));
    }
}
