package io.ottla.tools.read;

import static io.ottla.option.Option.flag;
import static io.ottla.option.Option.text;

import io.ottla.broker.text.Times;
import io.ottla.option.Option;
import io.ottla.option.Usage;
import io.ottla.terminal.Terminal;
import io.ottla.tools.command.ClientSettings;
import io.ottla.tools.command.Options;
import io.ottla.tools.command.Program;
import io.ottla.tools.probe.SecurityProbe;
import io.ottla.tools.registry.LazyRegistry;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.Uuid;

/** The main class of {@code ottla read}. */
public final class ReadCommand {
    private static final List<Option<?>> SELECTION = List.of(
            text("--last", "N", "The N newest records of all partitions together."),
            text("--since", "TIME", "From this time on: 15m, 2h, yesterday, 14:30, '2030-01-31 14:30 UTC'."),
            text("--until", "TIME", "Before this time. A date alone means the beginning of that day."),
            text("--partition", "LIST", "Only these partitions, such as 3 or 0,2-5."),
            text("--offset", "FIRST[-LAST]", "From this offset on, or a range such as 100-199."),
            text(
                    "--where",
                    "CONDITION",
                    "Such as 'value.total > 100 and key = north', for JSON and schemas. It may have 'or', brackets, header.NAME, and =~ for a pattern."),
            text("--find", "TEXT", "Only records with this text in the key, the value or a header's value."),
            text("--count", "N", "Ends after N records."),
            flag("--follow", "Waits for new records at the end. With --last 0, prints only those.")
                    .orShort("-f"),
            flag(
                    "--stop-early",
                    "Ends a partition at its first record that is too new for --until, at an open transaction, and at delayed records. That is faster, but may miss records."),
            flag("--uncommitted", "Also prints the records of open and aborted transactions."));

    private static final List<Option<?>> LAYOUT = List.of(
            flag("--keys", "The key, a tab and the value."),
            flag("--json", "One line of JSON with all fields, which 'ottla write' takes."),
            text(
                    "--format",
                    "TEMPLATE",
                    "Such as '{time} {key}\\t{value.total}'. The fields are {topic} {partition} {offset} {timestamp} {time} {key} {value} {headers} {header.NAME}%n{key.FIELD} {value.FIELD}, also with :hex :base64 :size or :int."),
            flag("--no-newline", "Adds no line feed after each record."),
            flag("--raw", "Decodes no schemas."));

    /** Advice for the options of kcat, rpk and Kafka's console consumer. */
    static final Map<String, String> HABITS = Map.of(
            "-n|-c|--num|--max-messages", "write --count N for the first records, or --last N for the newest",
            "-o", "write --offset N, or --last N for the newest records",
            "-p", "write --partition LIST",
            "-K", "write --keys, or --format '{key}:{value}'",
            "-J", "write --json",
            "-C|-e|--from-beginning", "leave it out, since the command reads from the beginning to the end");

    private ReadCommand() {}

    public static void main(String[] args) throws Throwable {
        Program.runOwn(() -> {
            Options options = optionsIn(List.of(args));
            if (options.has("--help")) {
                System.out.print(Options.help(usage(), "Usage: ottla read TOPIC... [OPTION]..."));
                return;
            }
            options.refuseUnknown("ottla read", HABITS);
            try {
                read(options);
            } catch (Printer.ClosedException enough) {
                return;
            }
        });
    }

    private static Usage usage() {
        return ClientSettings.addTo(new Usage(
                        "Prints the records of topics from their beginning to their end. It joins no group, and creates no topic.")
                .section("Which records:", SELECTION)
                .section("How to print them; by default, each value is one line:", LAYOUT));
    }

    static Options optionsIn(List<String> arguments) {
        return new Options(usage(), arguments);
    }

    private static void read(Options options) {
        // While it follows, the client tells of brokers that are down. Other failures end the command with one line.
        Program.silenceClient(options.has("--follow"));
        Selection selection = Selection.of(options, ZonedDateTime.now(ZoneId.systemDefault()));
        Map<String, Object> given = ClientSettings.of(options);
        Printer printer = Printer.ofStandardOutput();
        LazyRegistry registry = new LazyRegistry(options.value(LazyRegistry.OPTION), given);
        Decoder decoder = new Decoder(registry, !options.has("--raw"), printer::warn);
        Reading reading = new Reading(options, selection, decoder, new Screen(Terminal.ofStandardOutput()), printer);
        if (selection.times().from() > System.currentTimeMillis()) {
            printer.warn("--since is in the future, at "
                    + Times.shown(selection.times().from(), ZoneId.systemDefault()));
        }
        SecurityProbe probe = SecurityProbe.startWithoutWaiting(given);
        boolean isCommitted = !options.has("--uncommitted");
        Map<String, Object> settings = ClientSettings.ofConsumer(given);
        settings.put("isolation.level", isCommitted ? "read_committed" : "read_uncommitted");
        Map<String, Uuid> ids = new HashMap<>();
        long startMs = System.currentTimeMillis();
        boolean isAtEnd;
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings);
                Cluster cluster = Cluster.beside(settings)) {
            isAtEnd = reading.readToEnds(consumer, partitions -> {
                probe.dismiss();
                ids.putAll(cluster.ids(selection.topics()));
                return isCommitted ? cluster.highWatermarks(partitions) : Map.of();
            });
            new TopicIds(cluster.admin(), ids, printer::warn).checkAtEnd();
            if (isAtEnd && options.has("--json") && !options.has("--follow") && !selection.stopsEarly()) {
                DelayedTopics.check(cluster.admin(), selection, startMs);
            }
        }
        if (isAtEnd && options.has("--follow")) {
            try (Cluster cluster = new Cluster(TopicIds.impatientClient(given));
                    KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(forFollowing(settings))) {
                reading.follow(consumer, new TopicIds(cluster.admin(), ids, printer::warn));
            }
        }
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
