package io.ottla.tools.write;

import static io.ottla.option.Option.flag;
import static io.ottla.option.Option.text;

import io.ottla.option.Option;
import io.ottla.option.Usage;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.ClientSettings;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Options;
import io.ottla.tools.command.Program;
import io.ottla.tools.command.TopicPartitions;
import io.ottla.tools.command.WrongUseException;
import io.ottla.tools.encode.Drafts;
import io.ottla.tools.encode.Sending;
import io.ottla.tools.probe.SecurityProbe;
import io.ottla.tools.registry.LazyRegistry;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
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
    private static final List<Option<?>> INPUT = List.of(
            flag("--keys", "Each line has a key, a tab and a value."),
            text("--key-separator", "TEXT", "The same, with another separator."),
            flag("--json", "Each line is a record, such as {\"key\":\"a\",\"value\":{\"id\":17}}."),
            flag("--plain", "Each line is a value, even if it looks like a record or the topic has a schema."),
            flag("--tombstones", "Each line is a key, which gets a null value in each partition that has it."),
            flag("--whole", "The whole input is one value, which may be binary."));

    private static final List<Option<?>> RECORDS = List.of(
            text("--key", "KEY", "The key of all records."),
            text("--header", "NAME=VALUE", "Adds a header to all records. It may be repeated."),
            text("--partition", "N", "The partition of all records."),
            flag(
                    "--keep-partition",
                    "Copied records keep their partition. By default, they do so if the topic has as many partitions as their source, and otherwise go by their keys."),
            flag("--repartition", "Copied records always go by their keys."),
            text(
                    "--partitioner",
                    "HASH",
                    "Places keys by murmur2 (Java), crc32 (librdkafka) or fnv1a (sarama). By default, the topic's newest keys show the hash."),
            flag(
                    "--no-lookup",
                    "Reads no records of the topic. A tombstone then goes only to the partition of its hash."),
            flag("--new-timestamps", "Copied records get the present time."),
            text("--compression", "CODEC", "gzip, snappy, lz4, zstd or none."),
            AddedOptions.FORCE,
            flag("--dry-run", "Checks the input, and sends nothing."));

    private static final List<Option<?>> SCHEMAS =
            AddedOptions.withSchemaChoice(flag("--encode", "Encodes JSON by the subjects TOPIC-value and TOPIC-key."));

    /** Advice for the options of kcat and rpk. */
    private static final Map<String, String> HABITS = Map.of(
            "-K", "write --key-separator TEXT, or --keys for a tab",
            "-k", "write --key KEY",
            "-H", "write --header NAME=VALUE",
            "-p", "write --partition N",
            "-z", "write --compression CODEC",
            "-f|--format", "write --keys, --key-separator TEXT or --json",
            "-l", "name the file after the topic",
            "-P", "leave it out");

    /** Holds the largest record, and leaves room in a heap of 128 MB. */
    private static final int BUFFER_BYTES = 20 << 20;

    /** A broker that creates a topic on first use needs less time than this. */
    private static final Duration CREATION_MAX = Duration.ofSeconds(5);

    /** A shorter run is not worth a second look at the topic. */
    private static final Duration LONG_RUN_MIN = Duration.ofSeconds(2);

    private WriteCommand() {}

    public static void main(String[] args) throws Throwable {
        Program.runOwn(() -> {
            Options options = optionsIn(List.of(args));
            if (options.has("--help")) {
                System.out.print(Options.help(usage(), "Usage: ottla write TOPIC [FILE] [OPTION]..."));
                return;
            }
            options.refuseUnknown("ottla write", HABITS);
            if (options.others().isEmpty() || options.others().size() > 2) {
                throw new WrongUseException("name one topic, and at most one file, as in 'ottla write orders a.jsonl'");
            }
            Program.silenceClient(false);
            write(TopicPartitions.checkedName(options.others().getFirst()), options);
        });
    }

    private static Usage usage() {
        return ClientSettings.addTo(new Usage(
                        "Stores each line of a file or of the standard input as a record, and tells how many were written.",
                        "It recognises the lines of 'ottla read --json', and copies them with their keys, headers and timestamps.")
                .section("The input; by default, each line is a value. Empty and blank lines are skipped:", INPUT)
                .section("The records:", RECORDS)
                .section("Schemas:", SCHEMAS));
    }

    static Options optionsIn(List<String> arguments) {
        return new Options(usage(), arguments);
    }

    private static void write(String topic, Options options) throws IOException {
        Map<String, Object> settings = ClientSettings.of(options);
        options.value("--compression", "gzip|snappy|lz4|zstd|none", "gzip, snappy, lz4, zstd or none")
                .ifPresent(codec -> settings.put("compression.type", codec));
        try (InputStream in = inputOf(options)) {
            LazyRegistry registry = new LazyRegistry(options.value(LazyRegistry.OPTION), settings);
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
                if (options.has("--dry-run")) {
                    rehearse(topic, existing, writing, writing.drafts(in));
                    return;
                }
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

    private static InputStream inputOf(Options options) {
        String file = options.others().size() < 2 ? "-" : options.others().getLast();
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
                    + " create it by 'ottla topics create " + topic + "'");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new FailedException("interrupted");
        }
    }
}
