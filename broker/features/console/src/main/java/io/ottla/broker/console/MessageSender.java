package io.ottla.broker.console;

import io.ottla.broker.console.request.Body;
import io.ottla.broker.console.request.EncodingParameters;
import io.ottla.broker.console.request.HeaderParameters;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.schema.RecordEncoder;
import io.ottla.broker.console.schema.SchemaCheck;
import io.ottla.broker.console.schema.SchemaSight;
import io.ottla.broker.letters.DeadLetter;
import io.ottla.broker.letters.Outgoing;
import io.ottla.broker.letters.Position;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.placement.Partitioner;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.ProduceRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sends one message, and waits until it is committed. Each HTTP request has its own sender. The body of the request is
 * the value, byte for byte. The rest is in the query:
 *
 * <ul>
 *   <li>{@code key}
 *   <li>the {@link HeaderParameters}
 *   <li>{@code partition} to write to; if it is missing, the key decides
 *   <li>{@code partitioner} for the hash of the key, in place of the hash that the topic's keys show
 *   <li>{@code tombstone} for a message without a value. If the key decides, each partition with the key gets it
 *   <li>{@code again=PARTITION:OFFSET} to send a copy of the message that is stored there, to the same partition.
 *       The body and all other parameters except {@code partition}, {@code partitioner} and {@code plain} are then ignored
 *   <li>{@code back=PARTITION:OFFSET} to send the record of the {@link DeadLetter} that is stored there to the
 *       partition that it came from. The body and all other parameters except {@code plain} and {@code once} are then
 *       ignored
 *   <li>{@code once}, with {@code back}, to refuse a letter that was replayed or sent back before
 *   <li>those of {@link RecordEncoder}, if the key or the value is JSON for a schema
 *   <li>{@code plain}, with any of these, to send bytes that fit no schema to a topic that has one
 * </ul>
 */
final class MessageSender {
    private static final short ACKS_ALL = -1;
    private static final int TIMEOUT_MS = 10_000;

    private final ClusterClient client;
    private final LeaderChanges leaders;
    private final Query query;
    private final Optional<SchemaCheck> schemas;
    private final List<String> doubts = new ArrayList<>();

    /** @param schemas empty on a node without a registry */
    MessageSender(ClusterClient client, Query query, Optional<SchemaCheck> schemas) {
        this.schemas = schemas;
        this.client = client;
        this.leaders = new LeaderChanges(client, ClientClock.REAL);
        this.query = query;
    }

    JsonObject send(String topicName, Body body, long nowMs) throws IOException, Refusal {
        MetadataResponse.MetadataResponseTopic topic = ordinaryTopic(topicName);
        if (query.has("back")) {
            return sendBack(topic, nowMs);
        }
        BatchRecord message =
                query.has("again") ? stored(topic, "again") : encoded(topicName, fromRequest(await(body)));
        int partition = partitionOf(topic, message, nowMs);
        JsonObject place = produce(topic, partition, message, nowMs);
        if (message.value() == null && message.key() != null && isPlacedByKey(topic)) {
            deleteElsewhere(topic, partition, message, nowMs);
        }
        return doubts.isEmpty() ? place : place.putTexts("doubts", doubts);
    }

    private boolean isPlacedByKey(MetadataResponse.MetadataResponseTopic topic) throws Refusal {
        return chosenPartition().isEmpty() && topic.partitions().size() > 1;
    }

    /** A copy stays behind its original, wherever the original's producer has put the key. */
    private OptionalLong chosenPartition() throws Refusal {
        OptionalLong named = query.number("partition");
        return named.isEmpty() && query.has("again") && !query.has("partitioner")
                ? OptionalLong.of(placeIn("again").partition())
                : named;
    }

    private void deleteElsewhere(
            MetadataResponse.MetadataResponseTopic topic, int home, BatchRecord tombstone, long nowMs) {
        for (int partition : new KeyLookup(client, topic, doubts::add).furtherPartitionsOf(tombstone.key(), home)) {
            try {
                produce(topic, partition, tombstone, nowMs);
                doubts.add("Partition " + partition + " has the key too, and also got the tombstone.");
            } catch (IOException | Refusal failure) {
                doubts.add("The key may keep its value in partition " + partition + ": " + failure.getMessage() + ".");
            }
        }
    }

    /** A browser may stall, and must not keep a connection to the broker meanwhile. The client connects again. */
    private byte[] await(Body body) throws Refusal {
        client.close();
        return body.read();
    }

    private MetadataResponse.MetadataResponseTopic ordinaryTopic(String name) throws IOException, Refusal {
        MetadataResponse.MetadataResponseTopic topic = Fetches.topic(client, name);
        if (topic.isInternal()) {
            throw new Refusal(Refusal.FORBIDDEN, name + " belongs to the broker itself");
        }
        return topic;
    }

    private JsonObject sendBack(MetadataResponse.MetadataResponseTopic letters, long nowMs)
            throws IOException, Refusal {
        Position position = placeIn("back");
        DeadLetter letter = new DeadLetter(read(letters, position.partition(), position.offset()));
        DeadLetter.Origin origin = letter.origin()
                .orElseThrow(() -> new Refusal(
                        Refusal.BAD_MESSAGE,
                        "this is no dead letter: its headers must name a topic, a partition and an offset"));
        TopicPartition source = origin.source();
        MetadataResponse.MetadataResponseTopic topic = ordinaryTopic(source.topic());
        if (source.partition() >= topic.partitions().size()) {
            throw Refusal.notFound(topic.name() + " has no partition " + source.partition());
        }
        Optional<BatchRecord> original = original(topic, letter, origin);
        BatchRecord record = original.orElseGet(letter::copy);
        checkSchemas(topic, record);
        var outgoing = new Outgoing(position, source.topic(), topic.topicId(), source, record);
        Optional<JsonObject> marked =
                new LetterPages(client, letters.name()).sendBack(outgoing, query.flag("once"), doubts::add);
        JsonObject place = marked.isPresent() ? marked.get() : produce(topic, source.partition(), record, nowMs);
        place.put("topic", topic.name()).put("fromCopy", original.isEmpty());
        return doubts.isEmpty() ? place : place.putTexts("doubts", doubts);
    }

    /** Reads the record of a letter, with its headers. Empty if the letter's copy has to do. */
    private Optional<BatchRecord> original(
            MetadataResponse.MetadataResponseTopic topic, DeadLetter letter, DeadLetter.Origin origin)
            throws IOException, Refusal {
        try {
            BatchRecord stored = read(topic, origin.source().partition(), origin.offset());
            if (!letter.isAbout(stored)) {
                throw Refusal.notFound(
                        "the message at its offset is newer than the letter. If it is the right one, send it again from its topic");
            }
            return Optional.of(stored);
        } catch (Refusal e) {
            if (e.status() == Refusal.UNAVAILABLE) {
                throw e;
            }
            if (letter.hasCopy()) {
                return Optional.empty();
            }
            throw new Refusal(e.status(), "the letter has no copy of its record, and " + e.getMessage());
        }
    }

    private JsonObject produce(
            MetadataResponse.MetadataResponseTopic topic, int partition, BatchRecord message, long nowMs)
            throws IOException, Refusal {
        checkSchemas(topic, message);
        ByteBuffer batch = new BatchBuilder()
                .copyHeaders()
                .append(nowMs, message.key(), message.value(), message.headers())
                .build();
        int batchBytes = batch.remaining();
        ProduceRequest request = new ProduceRequest()
                .acks(ACKS_ALL)
                .timeoutMs(TIMEOUT_MS)
                .topicData(List.of(new ProduceRequest.TopicProduceData()
                        .name(topic.name())
                        .topicId(topic.topicId())
                        .partitionData(List.of(new ProduceRequest.PartitionProduceData()
                                .index(partition)
                                .records(new BufferRecords(batch))))));
        var answer = leaders.sendOnce(leaders.awaitLeader(topic, partition), request);
        Reply<Void> outcome = Reply.of(answer.errorCode(), answer.errorMessage());
        if (outcome.error() == ErrorCode.MESSAGE_TOO_LARGE) {
            throw new Refusal(
                    Refusal.BAD_MESSAGE,
                    "the message was refused: " + outcome.reason() + ". Its batch has " + batchBytes
                            + " bytes, which is more than the topic's max.message.bytes");
        }
        if (!outcome.isOk()) {
            throw Refusal.of(Refusal.BAD_MESSAGE, "the message was refused", outcome);
        }
        return new JsonObject().put("partition", partition).put("offset", answer.baseOffset());
    }

    private void checkSchemas(MetadataResponse.MetadataResponseTopic topic, BatchRecord message) throws Refusal {
        if (schemas.isPresent() && !query.flag("plain")) {
            schemas.get().check(topic.name(), message);
        }
    }

    /** Reads the message at the place that a parameter names. */
    private BatchRecord stored(MetadataResponse.MetadataResponseTopic topic, String parameter)
            throws IOException, Refusal {
        Position place = placeIn(parameter);
        return read(topic, place.partition(), place.offset());
    }

    private Position placeIn(String parameter) throws Refusal {
        return Position.parse(query.text(parameter))
                .orElseThrow(
                        () -> Refusal.wrong("\"" + parameter + "\" must be a partition and an offset, such as 0:1200"));
    }

    private BatchRecord read(MetadataResponse.MetadataResponseTopic topic, int partition, long offset)
            throws IOException, Refusal {
        var name = new TopicPartition(topic.name(), partition);
        return MessageReader.one(
                client, new LedPartition(topic.topicId(), name, leaders.awaitLeader(topic, partition)), offset);
    }

    private BatchRecord fromRequest(byte[] body) throws Refusal {
        List<RecordHeader> headers = HeaderParameters.in(query);
        ByteBuffer key = query.bytes("key").map(ByteBuffer::wrap).orElse(null);
        return new BatchRecord(0, 0, key, query.flag("tombstone") ? null : ByteBuffer.wrap(body), headers);
    }

    private BatchRecord encoded(String topic, BatchRecord typed) throws Refusal {
        if (!EncodingParameters.areIn(query)) {
            return typed;
        }
        SchemaSight sight = schemas.orElseThrow(Refusal::noRegistry).sight();
        return new RecordEncoder(sight, query, doubts::add).encode(topic, typed);
    }

    /**
     * Returns the partition that the query names, or the one for the message's key. Without a key, any partition with a
     * leader will do.
     */
    private int partitionOf(MetadataResponse.MetadataResponseTopic topic, BatchRecord message, long nowMs)
            throws Refusal {
        OptionalLong wanted = chosenPartition();
        int partitions = topic.partitions().size();
        if (wanted.isPresent()) {
            if (wanted.getAsLong() >= partitions) {
                throw Refusal.notFound(topic.name() + " has no partition " + wanted.getAsLong());
            }
            return (int) wanted.getAsLong();
        }
        if (message.key() == null) {
            int[] writable = topic.partitions().stream()
                    .filter(candidate -> candidate.leaderId() >= 0)
                    .mapToInt(MetadataResponse.MetadataResponsePartition::partitionIndex)
                    .toArray();
            return writable.length == 0 ? 0 : writable[(int) (nowMs % writable.length)];
        }
        return partitions == 1 ? 0 : partitionOfKey(topic, KeyLookup.bytesOf(message.key()));
    }

    private int partitionOfKey(MetadataResponse.MetadataResponseTopic topic, byte[] key) throws Refusal {
        if (!query.has("partitioner")) {
            return new KeyLookup(client, topic, doubts::add).partitionOf(key);
        }
        return Partitioner.named(query.text("partitioner"))
                .orElseThrow(() -> Refusal.wrong("\"partitioner\" must be murmur2, crc32 or fnv1a"))
                .partitionOf(key, topic.partitions().size());
    }
}
