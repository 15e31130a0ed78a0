package io.ottla.demo;

import io.ottla.demo.client.ClientSettings;
import io.ottla.demo.client.OwnBroker;
import io.ottla.demo.plot.Names;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;

/**
 * The main class of {@code ottla demo}, which sends cricket matches, orders or positions through a broker. The launcher sets
 * two system properties: its own path ({@code ottla.launcher}), and whether the output is a terminal ({@code
 * ottla.demo.live}).
 */
public final class Main {
    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final int WRONG_USE = 2;
    private static final String JSON = "--json";

    private Main() {}

    public static void main(String[] args) {
        // Kafka Streams numbers its processors with the digits of the locale, and then refuses Arabic digits.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(run(List.of(args)));
    }

    private static int run(List<String> arguments) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            System.out.print(DemoOptions.USAGE);
            return OK;
        }
        if (arguments.contains(JSON)) {
            return withJson(arguments.stream()
                    .filter(argument -> !argument.equals(JSON))
                    .toList());
        }
        DemoOptions options;
        try {
            options = DemoOptions.parse(arguments);
        } catch (IllegalArgumentException e) {
            return report(e.getMessage() + "; 'ottla demo --help' lists the options", WRONG_USE);
        }
        try {
            return options.bootstrap().isPresent()
                    ? onGivenBroker(options, options.bootstrap().get())
                    : onOwnBroker(options);
        } catch (DemoException | IOException | ExecutionException | KafkaException e) {
            return report(e.getMessage(), FAILED);
        } catch (InterruptedException e) {
            return report("interrupted", FAILED);
        }
    }

    private static int withJson(List<String> arguments) {
        PrintStream result = System.out;
        System.setOut(System.err);
        int exitCode = run(arguments);
        if (exitCode != WRONG_USE) {
            result.println("{\"passed\":" + (exitCode == OK) + "}");
        }
        return exitCode;
    }

    private static int report(String why, int exitCode) {
        System.err.println("ottla demo: " + why);
        return exitCode;
    }

    private static int onOwnBroker(DemoOptions options)
            throws IOException, DemoException, ExecutionException, InterruptedException {
        String launcher = System.getProperty("ottla.launcher");
        if (launcher == null) {
            return report(
                    "cannot start a broker without bin/ottla; give the address of one by --bootstrap-server HOST:PORT",
                    WRONG_USE);
        }
        if (options.kind() == DemoOptions.Kind.SURGE) {
            return SurgeShow.play(Path.of(launcher), options.afternoon().seed(), System.out) ? OK : FAILED;
        }
        try (OwnBroker broker = OwnBroker.start(Path.of(launcher))) {
            System.out.println("a broker for this demo runs at " + broker.bootstrap());
            return show(options, broker.bootstrap()).play() ? OK : FAILED;
        }
    }

    /** Uses only new topics on the given broker, and deletes them afterwards. */
    private static int onGivenBroker(DemoOptions options, String bootstrap)
            throws IOException, DemoException, ExecutionException, InterruptedException {
        Show show = show(options, bootstrap);
        Set<String> existing = show.existing();
        if (!existing.isEmpty()) {
            return report("topics or groups " + existing + " exist already; choose other names by --prefix", WRONG_USE);
        }
        // If this throws, the topics stay for inspection.
        int exitCode = show.play() ? OK : FAILED;
        if (!options.keep()) {
            show.clear();
        }
        return exitCode;
    }

    private static Show show(DemoOptions options, String bootstrap) {
        var settings = new ClientSettings(bootstrap, new Names(options.prefix()), options.sessionTimeoutMs());
        return options.kind() == DemoOptions.Kind.QUEUE
                ? new QueueShow(settings, System.out)
                : new CricketShow(options, settings);
    }
}
