import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.avro.AvroSchema;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.SchemaRegistryClient;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.rest.entities.SchemaReference;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import org.apache.flink.avro.shaded.org.apache.avro.Schema;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericDatumReader;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericDatumWriter;
import org.apache.flink.avro.shaded.org.apache.avro.io.DecoderFactory;
import org.apache.flink.avro.shaded.org.apache.avro.io.EncoderFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Tries Confluent's Java client with the schema registry. {@code SchemaClientsTest} describes the arguments. Flink's jar
 * has the client with Avro alone and without serializers, so this program writes the id before each value itself.
 */
public record Confluent(String bootstrap, String name, String url) {
    private static final String VERSION = "7.5.3";
    private static final Duration WITHIN = Duration.ofSeconds(60);
    private static final int PREFIX_BYTES = 5;
    private static final String CUSTOMER = "shop.Customer";
    private static final String ORDER = "{\"item\": \"pears\", \"count\": 3, \"customer\": {\"name\": \"Ada\"}}";
    private static final String NOTED = ORDER.replace("}}", "}, \"note\": \"ripe\"}");

    private interface Case {
        void run() throws Exception;
    }

    public static void main(String[] arguments) {
        Confluent client = new Confluent(arguments[0], arguments[1], arguments[2]);
        List<String> writers = List.of(arguments).subList(3, arguments.length);
        System.out.println("VERSION\t" + VERSION);
        if (writers.isEmpty()) {
            check("references, and the id in the prefix", client::idInPrefix);
            check("a compatible version", client::evolve);
            check("a refused version", client::refusal);
            check("normalising", client::normalise);
            check("levels, modes and deletion", client::administer);
        } else {
            check("records of the other clients", () -> client.readOthers(writers));
        }
        System.out.println("END");
    }

    private static void check(String feature, Case body) {
        try {
            body.run();
            System.out.println("PASS\tAVRO: " + feature);
        } catch (Exception | AssertionError e) {
            System.out.println("FAIL\tAVRO: " + feature + "\t" + e.toString().replaceAll("\\s+", " "));
        }
    }

    private static void expect(Object expected, Object actual) {
        if (!Objects.equals(expected, actual)) {
            throw new AssertionError("expected " + expected + ", got " + actual);
        }
    }

    private void idInPrefix() throws Exception {
        String topic = name + "-AVRO";
        write(topic, "first", ORDER);
        expect(List.of(ORDER), read(topic, 1));
        expect(
                sample("first").references(),
                registry().getLatestSchemaMetadata(topic + "-value").getReferences());
        expect(1, registry().getVersion(topic + "-value", sample("first")));
    }

    private void evolve() throws Exception {
        String topic = name + "-evolve";
        write(topic, "first", ORDER);
        expect(true, registry().testCompatibility(topic + "-value", sample("second")));
        write(topic, "second", NOTED);
        expect(List.of(1, 2), registry().getAllVersions(topic + "-value"));
        expect(List.of(ORDER, NOTED), read(topic, 2));
    }

    private void refusal() throws Exception {
        String subject = name + "-refusal";
        registry().register(subject, sample("first"));
        expect(409, statusOf(() -> registry().register(subject, sample("broken"))));
        expect(
                true,
                registry()
                        .testCompatibilityVerbose(subject, sample("broken"))
                        .getFirst()
                        .contains("count"));
        expect(List.of(1), registry().getAllVersions(subject));
    }

    private void normalise() throws Exception {
        String subject = name + "-normalised";
        int id = registry().register(subject, sample("first"), true);
        expect(id, registry().register(subject, sample("reordered"), true));
    }

    private void administer() throws Exception {
        String subject = name + "-administered";
        int id = registry().register(subject, sample("first"));
        expect("NONE", registry().updateCompatibility(subject, "NONE"));
        expect("NONE", registry().getCompatibility(subject));
        expect("READONLY", registry().setMode("READONLY", subject));
        expect(422, statusOf(() -> registry().register(subject, sample("broken"))));
        registry().deleteMode(subject);
        registry().register(subject, sample("broken"));
        expect(List.of(1, 2), registry().deleteSubject(subject));
        expect(false, registry().getAllSubjects().contains(subject));
        expect(sample("first").rawSchema(), registry().getSchemaById(id).rawSchema());
        expect(List.of(1, 2), registry().deleteSubject(subject, true));
    }

    private void readOthers(List<String> writers) throws Exception {
        for (String writer : writers) {
            expect(List.of(ORDER), read(writer + "-AVRO", 1));
        }
    }

    private static int statusOf(Case request) throws Exception {
        try {
            request.run();
            return 200;
        } catch (RestClientException refused) {
            return refused.getStatus();
        }
    }

    /** A new client, so that each answer comes from the registry instead of a cache. */
    private SchemaRegistryClient registry() {
        return new CachedSchemaRegistryClient(url, 100);
    }

    /** Registers the schema of a customer, and returns a sample that refers to it. */
    private AvroSchema sample(String sample) throws IOException, RestClientException {
        registry().register(CUSTOMER, new AvroSchema(text("customer")));
        List<SchemaReference> references = List.of(new SchemaReference(CUSTOMER, CUSTOMER, 1));
        return (AvroSchema) registry()
                .parseSchema(AvroSchema.TYPE, text(sample), references)
                .orElseThrow();
    }

    private static String text(String sample) throws IOException {
        return Files.readString(Path.of(System.getProperty("samples"), sample + ".avsc"));
    }

    private void write(String topic, String sample, String json) throws Exception {
        AvroSchema parsed = sample(sample);
        int id = registry().register(topic + "-value", parsed);
        Schema schema = parsed.rawSchema();
        Object order =
                new GenericDatumReader<>(schema).read(null, DecoderFactory.get().jsonDecoder(schema, json));
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(ByteBuffer.allocate(PREFIX_BYTES).putInt(1, id).array());
        new GenericDatumWriter<>(schema).write(order, EncoderFactory.get().directBinaryEncoder(value, null));
        try (var producer = new KafkaProducer<>(settings(), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(topic, value.toByteArray())).get();
        }
    }

    /** The first orders of a topic, as JSON. */
    private List<String> read(String topic, int count) throws Exception {
        List<String> orders = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(List.of());
            for (int polls = 0; polls < count && orders.size() < count; polls++) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(WITHIN)) {
                    orders.add(decode(record.value()));
                }
            }
        }
        return orders;
    }

    private String decode(byte[] value) throws IOException, RestClientException {
        Schema schema = (Schema)
                registry().getSchemaById(ByteBuffer.wrap(value).getInt(1)).rawSchema();
        var decoder = DecoderFactory.get().binaryDecoder(value, PREFIX_BYTES, value.length - PREFIX_BYTES, null);
        return new GenericDatumReader<>(schema).read(null, decoder).toString();
    }

    private Map<String, Object> settings() {
        return Map.of("bootstrap.servers", bootstrap);
    }
}
