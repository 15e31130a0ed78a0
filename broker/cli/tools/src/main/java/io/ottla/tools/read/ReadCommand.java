package io.ottla.tools.read;

import io.ottla.broker.text.Times;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.terminal.Terminal;
import io.ottla.tools.command.ClientSettings;
import io.ottla.tools.command.Program;
import io.ottla.tools.probe.SecurityProbe;
import io.ottla.tools.registry.LazyRegistry;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.Uuid;

/** The main class of {@code ottla read}. */
public final class ReadCommand {
    private ReadCommand() {}

    public static void main(String[] args) throws Throwable {
        Program.runOwn(() -> {
            Arguments options = ReadOptions.parse(List.of(args));
            if (options.has(ClientSettings.HELP)) {
                System.out.print(ReadOptions.help());
                return;
            }
            try {
                read(options);
            } catch (Printer.ClosedException enough) {
                return;
            }
        });
    }

    private static void read(Arguments options) {
        // While it follows, the client tells of brokers that are down. Other failures end the command with one line.
        Program.silenceClient(options.has(ReadOptions.FOLLOW));
        Selection selection = Selection.of(options, ZonedDateTime.now(ZoneId.systemDefault()));
        Map<String, Object> given = ClientSettings.of(options);
        Printer printer = Printer.ofStandardOutput();
        LazyRegistry registry = new LazyRegistry(options.value(ClientSettings.REGISTRY), given);
        Decoder decoder = new Decoder(registry, !options.has(ReadOptions.RAW), printer::warn);
        Reading reading = new Reading(options, selection, decoder, new Screen(Terminal.ofStandardOutput()), printer);
        if (selection.times().from() > System.currentTimeMillis()) {
            printer.warn("--since is in the future, at "
                    + Times.shown(selection.times().from(), ZoneId.systemDefault()));
        }
        SecurityProbe probe = SecurityProbe.startWithoutWaiting(given);
        boolean isCommitted = !options.has(ReadOptions.UNCOMMITTED);
        Map<String, Object> settings = ClientSettings.ofConsumer(given);
        settings.put("isolation.level", isCommitted ? "read_committed" : "read_uncommitted");
        Map<String, Uuid> ids = new HashMap<>();
        long startMs = System.currentTimeMillis();
        boolean isAtEnd;
        boolean hasKey = options.has(ReadOptions.KEY) || options.has(ReadOptions.KEY_HEX);
        if (hasKey) {
            // The fetch that has the key's first record is sent twice.
            settings.putIfAbsent("max.partition.fetch.bytes", 256 << 10);
        }
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings);
                KafkaConsumer<byte[], byte[]> sampler = hasKey ? new KafkaConsumer<>(forSampling(settings)) : null;
                Cluster cluster = Cluster.beside(settings)) {
            Optional.ofNullable(sampler).ifPresent(reading::sampleBy);
            reading.tellCompactionBy(cluster::mayBeCompacted);
            isAtEnd = reading.readToEnds(consumer, partitions -> {
                probe.dismiss();
                ids.putAll(cluster.ids(selection.topics()));
                return isCommitted ? cluster.highWatermarks(partitions) : Map.of();
            });
            new TopicIds(cluster.admin(), ids, printer::warn).checkAtEnd();
            if (isAtEnd
                    && options.has(ReadOptions.JSON)
                    && !options.has(ReadOptions.FOLLOW)
                    && !selection.stopsEarly()) {
                DelayedTopics.check(cluster, selection, startMs);
            }
        }
        if (isAtEnd && options.has(ReadOptions.FOLLOW)) {
            try (Cluster cluster = new Cluster(TopicIds.impatientClient(given));
                    KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(forFollowing(settings))) {
                reading.follow(consumer, new TopicIds(cluster.admin(), ids, printer::warn));
            }
        }
    }

    /** A broker sends at least one batch. The client fetches ahead only once a poll has taken all that it has. */
    private static Map<String, Object> forSampling(Map<String, Object> ofReading) {
        Map<String, Object> settings = new HashMap<>(ofReading);
        settings.put("max.partition.fetch.bytes", 4 << 10);
        settings.put("max.poll.records", 1);
        return settings;
    }

    static Map<String, Object> forFollowing(Map<String, Object> ofReading) {
        Map<String, Object> settings = new HashMap<>(ofReading);
        settings.put("fetch.min.bytes", 1);
        settings.put("metadata.max.age.ms", 5_000);
        settings.putIfAbsent("request.timeout.ms", 10_000);
        // A frozen broker still accepts connections, and the client asks for metadata only where it is connecting. So
        // the client must be ready to ask another broker before it connects to the frozen one again.
        settings.put("retry.backoff.ms", 100);
        settings.put("retry.backoff.max.ms", 100);
        settings.put("reconnect.backoff.ms", 1_000);
        settings.put("reconnect.backoff.max.ms", 1_000);
        return settings;
    }
}
