package io.ottla.compat.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes lines of random words for {@link WordCountMain}, and checks its counts. */
public final class CountedWords {
    public static final int WORDS_A_LINE = 5;

    /** The partitions of the topics {@code lines} and {@code counts}. */
    public static final int PARTITIONS = 2;

    static final List<String> WORDS =
            List.of("otter", "river", "stone", "reed", "fish", "moon", "bank", "rain", "heron", "willow");

    private final String bootstrap;
    private final Random random;
    private final Map<String, Long> sent = new TreeMap<>();

    public CountedWords(String bootstrap, Random random) {
        this.bootstrap = bootstrap;
        this.random = random;
    }

    /** The number of times that each word was sent. */
    public Map<String, Long> sent() {
        return sent;
    }

    public static long total(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    public void send(int lines) {
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < lines; i++) {
                StringBuilder line = new StringBuilder();
                for (int w = 0; w < WORDS_A_LINE; w++) {
                    String word = WORDS.get(random.nextInt(WORDS.size()));
                    line.append(w == 0 ? "" : " ").append(word);
                    sent.merge(word, 1L, Long::sum);
                }
                var unused = producer.send(new ProducerRecord<>("lines", i % PARTITIONS, null, line.toString()));
            }
        }
    }

    /** The last committed count of each word. Also checks that the counts of each word have no gaps. */
    public Map<String, Long> counts() {
        Map<String, Long> last = new TreeMap<>();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrap, "isolation.level", "read_committed", "auto.offset.reset", "earliest");
        try (Consumer<String, Long> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new LongDeserializer())) {
            for (int p = 0; p < PARTITIONS; p++) {
                TopicPartition partition = new TopicPartition("counts", p);
                consumer.assign(List.of(partition));
                consumer.seekToBeginning(List.of(partition));
                long end = consumer.endOffsets(List.of(partition)).get(partition);
                while (consumer.position(partition) < end) {
                    for (ConsumerRecord<String, Long> record : consumer.poll(Duration.ofMillis(100))) {
                        assertThat(record.value())
                                .as("the count of " + record.key() + " at offset " + record.offset())
                                .isEqualTo(last.getOrDefault(record.key(), 0L) + 1);
                        last.put(record.key(), record.value());
                    }
                }
            }
        }
        return last;
    }
}
