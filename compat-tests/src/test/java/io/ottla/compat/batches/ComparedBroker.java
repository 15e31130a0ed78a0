package io.ottla.compat.batches;

import io.ottla.compat.badinput.RawConnection;
import io.ottla.compat.badinput.Requests;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Sends batches to one broker, and lets both readers read each batch that the broker stores. */
final class ComparedBroker implements AutoCloseable {
    private static final Recipe MARKER = Recipe.parse("size=single");

    /** The settings for each value of {@link Trait#TOPIC}. */
    private static final Map<String, Map<String, String>> TOPICS = Map.of(
            "keeps", Map.of(),
            "uncompresses", Map.of("compression.type", "uncompressed"),
            "recompresses", Map.of("compression.type", "lz4"),
            "compacts", Map.of("cleanup.policy", "compact"),
            "stamps", Map.of("message.timestamp.type", "LogAppendTime"));

    private final Target target;
    private final RawConnection connection;
    private final ReaderProcess java;
    private final ReaderProcess librdkafka;
    private long nextProducerId = 1_000_000;

    ComparedBroker(Target target, ReaderProcess java, ReaderProcess librdkafka) throws IOException {
        this.target = target;
        this.java = java;
        this.librdkafka = librdkafka;
        for (String topic : Trait.TOPIC.options()) {
            // Odd timestamps must neither delete a segment nor roll it, which would start a compaction.
            Map<String, String> settings = new HashMap<>(TOPICS.get(topic));
            settings.put("retention.ms", "-1");
            settings.put("segment.ms", Long.toString(Long.MAX_VALUE));
            settings.put("min.cleanable.dirty.ratio", "1");
            Clients.createTopic(target, topic, 1, settings);
        }
        this.connection = new RawConnection(target);
    }

    Outcome outcomeOf(Recipe recipe) {
        String topic = recipe.get(Trait.TOPIC);
        PartitionProduceResponse response = produce(topic, recipe);
        if (response.errorCode() != Errors.NONE.code()) {
            return Outcome.refused(Errors.forCode(response.errorCode()));
        }
        PartitionProduceResponse marker = produce(topic, MARKER);
        if (marker.errorCode() != Errors.NONE.code()) {
            throw new AssertionError(target.kind() + " refuses a plain batch after " + recipe + ": " + marker);
        }
        return new Outcome(
                Errors.NONE,
                java.read(target.bootstrap(), topic, response.baseOffset(), marker.baseOffset()),
                librdkafka.read(target.bootstrap(), topic, response.baseOffset(), marker.baseOffset()));
    }

    private PartitionProduceResponse produce(String topic, Recipe recipe) {
        int version = recipe.number(Trait.PRODUCE_VERSION);
        ByteBuffer batch = ByteBuffer.wrap(new BatchBytes(recipe).build(nextProducerId++));
        try {
            connection.sendFrame(Requests.frame(ApiKeys.PRODUCE, version, Requests.produceBody(topic, -1, batch)));
            ByteBuffer response = connection
                    .receiveFrame()
                    .orElseThrow(() -> new IOException(target.kind() + " has closed the connection"));
            return Requests.produced(response, version);
        } catch (IOException e) {
            throw new UncheckedIOException("no response to " + recipe, e);
        }
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
