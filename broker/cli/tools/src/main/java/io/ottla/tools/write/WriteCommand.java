package io.ottla.tools.write;

import static io.ottla.broker.text.option.Option.text;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.ClientSettings;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Program;
import io.ottla.tools.command.TopicPartitions;
import io.ottla.tools.encode.Drafts;
import io.ottla.tools.encode.Sending;
import io.ottla.tools.probe.SecurityProbe;
import io.ottla.tools.registry.LazyRegistry;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The main class of {@code ottla write}. */
public final class WriteCommand {
    /** Holds the largest record, and leaves room in a heap of 128 MB. */
    private static final int BUFFER_BYTES = 20 << 20;

    /** A broker that creates a topic on first use needs less time than this. */
    private static final Duration CREATION_MAX = Duration.ofSeconds(5);

    /** A shorter run is not worth a second look at the topic. */
    private static final Duration LONG_RUN_MIN = Duration.ofSeconds(2);

    private WriteCommand() {}

    public static void main(String[] args) throws Throwable {
        Program.runOwn(() -> {
            Arguments options = WriteOptions.parse(List.of(args));
            if (options.has(ClientSettings.HELP)) {
                System.out.print(WriteOptions.help());
                return;
            }
            if (options.operands().isEmpty() || options.operands().size() > 2) {
                throw new WrongUseException("name one topic, and at most one file, as in 'ottla write orders a.jsonl'");
            }
            Program.silenceClient(false);
            write(TopicPartitions.checkedName(options.operands().getFirst()), options);
        });
    }

    private static void write(String topic, Arguments options) throws IOException {
        Map<String, Object> settings = ClientSettings.of(options);
        options.matching(WriteOptions.COMPRESSION, "gzip|snappy|lz4|zstd|none", "gzip, snappy, lz4, zstd or none")
                .ifPresent(codec -> settings.put("compression.type", codec));
        try (InputStream in = inputOf(options)) {
            LazyRegistry registry = new LazyRegistry(options.value(ClientSettings.REGISTRY), settings);
            Writing writing = new Writing(topic, options, registry, Program::say);
            SecurityProbe probe = SecurityProbe.startWithoutWaiting(settings);
            writing.respect(settings);
            Map<String, Object> ofConsumer = ClientSettings.ofConsumer(settings);
            // An open transaction may have a key too.
            ofConsumer.put("isolation.level", "read_uncommitted");
            try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(ofConsumer)) {
                int existing = TopicPartitions.count(consumer, topic);
                probe.dismiss();
                if (existing > 0) {
                    writing.lookInto(consumer);
                } else {
                    writing.checkNewName(consumer.listTopics().keySet());
                }
                if (options.has(AddedOptions.DRY_RUN)) {
                    rehearse(topic, existing, writing, writing.drafts(in));
                    return;
                }
                checkFile(options, writing);
                long startNanos = System.nanoTime();
                try (Producer<byte[], byte[]> producer = new KafkaProducer<>(ofProducer(settings, existing))) {
                    checkTimestamps(send(producer, topic, existing, writing, writing.drafts(in)));
                }
                if (existing > 0 && writing.hasKeys() && System.nanoTime() - startNanos > LONG_RUN_MIN.toNanos()) {
                    checkGrowth(topic, existing, ofConsumer);
                }
            }
        }
    }

    /** A file of CSV is read twice, so that a bad row leaves the topic as it is. A pipe can be read only once. */
    private static void checkFile(Arguments options, Writing writing) throws IOException {
        if (writing.isCsv()
                && options.operands().size() > 1
                && isPlainFile(options.operands().getLast())) {
            try (InputStream in = new FileInputStream(options.operands().getLast())) {
                writing.checkCsv(in);
            } catch (FailedException refused) {
                throw new FailedException(refused.getMessage() + " (records written: 0)");
            }
        }
    }

    /** On macOS, each stream of /dev/stdin has the same position. */
    private static boolean isPlainFile(String name) {
        return !name.equals("-") && !name.startsWith("/dev/") && Files.isRegularFile(Path.of(name));
    }

    private static void rehearse(String topic, int existing, Writing writing, Drafts drafts) {
        int count = existing > 0 ? existing : Placement.ANY_COUNT;
        long fitting = drafts.forEach(draft -> writing.recordsOf(draft, count));
        writing.report();
        Program.say("records that fit: " + fitting + "; none was sent"
                + (existing > 0 ? "" : ", and there is no topic '" + topic + "' so far"));
    }

    private static void checkTimestamps(Sending sent) {
        if (sent.hasReplacedTimestamps()) {
            Program.say("the records have the broker's time in place of their timestamps, since the topic has"
                    + " message.timestamp.type=LogAppendTime");
        }
    }

    /** The command's own clients keep their metadata for minutes. */
    private static void checkGrowth(String topic, int countAtStart, Map<String, Object> ofConsumer) {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(ofConsumer)) {
            if (consumer.partitionsFor(topic, CREATION_MAX).size() > countAtStart) {
                throw new FailedException("the topic has got more partitions meanwhile, so keys and tombstones may have"
                        + " missed their new partitions; write them again");
            }
        } catch (KafkaException unknown) {
            // All records are written, which is what the exit code tells.
            return;
        }
    }

    private static InputStream inputOf(Arguments options) {
        String file = options.operands().size() < 2 ? "-" : options.operands().getLast();
        try {
            return file.equals("-") ? System.in : new FileInputStream(file);
        } catch (IOException unreadable) {
            throw new WrongUseException("cannot read " + unreadable.getMessage());
        }
    }

    static Map<String, Object> ofProducer(Map<String, Object> given, int partitionCount) {
        Map<String, Object> settings = new HashMap<>(given);
        settings.remove("transactional.id");
        settings.put("key.serializer", ByteArraySerializer.class);
        settings.put("value.serializer", ByteArraySerializer.class);
        // The count of written records must be true.
        settings.put("acks", "all");
        // This keeps the order after a retry, also if the settings turn idempotence off.
        if (String.valueOf(settings.get("enable.idempotence")).strip().equalsIgnoreCase("false")) {
            settings.remove("max.in.flight.requests.per.connection");
        }
        settings.putIfAbsent("max.in.flight.requests.per.connection", 1);
        settings.putIfAbsent("max.request.size", Writing.RECORD_BYTES_MAX + (1 << 20));
        settings.putIfAbsent("buffer.memory", BUFFER_BYTES);
        // The buffer must hold an open batch of each partition.
        settings.putIfAbsent(
                "batch.size", Math.clamp(BUFFER_BYTES / 2 / Math.max(1, partitionCount), 4 << 10, 256 << 10));
        // The client refuses a delivery timeout below the sum of these two settings.
        if (!settings.containsKey("request.timeout.ms") && !settings.containsKey("linger.ms")) {
            settings.putIfAbsent("delivery.timeout.ms", 60_000);
        }
        return settings;
    }

    /** @param existing the number of partitions; 0 if the topic is missing */
    private static Sending send(
            Producer<byte[], byte[]> producer, String topic, int existing, Writing writing, Drafts drafts) {
        Sending sending = new Sending(producer, false);
        AtomicBoolean isTold = new AtomicBoolean();
        // After Ctrl-C, the lines that were read still go out.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!isTold.getAndSet(true)) {
                producer.close(Duration.ofSeconds(10));
                Program.say("interrupted (records written: " + sending.written() + ")");
            }
        }));
        AtomicInteger count = new AtomicInteger(existing);
        try {
            sending.sendEach(drafts, draft -> {
                if (count.get() == 0) {
                    count.set(awaitCreation(producer, topic));
                }
                return writing.recordsOf(draft, count.get());
            });
        } catch (FailedException failure) {
            if (!isTold.getAndSet(true)) {
                throw new FailedException(failure.getMessage()
                        + sending.caveat().map(text -> ". " + text).orElse(""));
            }
        }
        if (!isTold.getAndSet(true)) {
            writing.report();
            Program.say(
                    "wrote " + sending.written() + (sending.written() == 1 ? " record to " : " records to ") + topic);
        }
        return sending;
    }

    /** Returns the number of partitions. By itself, the producer would wait a minute for a topic that nobody creates. */
    private static int awaitCreation(Producer<byte[], byte[]> producer, String topic) {
        FutureTask<Integer> creation =
                new FutureTask<>(() -> producer.partitionsFor(topic).size());
        Thread.ofPlatform().daemon().start(creation);
        try {
            int count = creation.get(CREATION_MAX.toMillis(), TimeUnit.MILLISECONDS);
            Program.say("the broker has created the topic '" + topic + "', with " + count
                    + (count == 1 ? " partition" : " partitions"));
            return count;
        } catch (TimeoutException | ExecutionException notCreated) {
            throw new FailedException("there is no topic '" + topic + "', and the broker has not created it;"
                    + " create it by 'ottla topics create " + topic + "', which also tells if a limit forbids it");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new FailedException("interrupted");
        }
    }
}
