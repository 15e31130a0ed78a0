package io.ottla.tools.shortname;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ottla.tools.command.Failures;
import io.ottla.tools.command.Program;
import io.ottla.tools.probe.SecurityProbe;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.MessageFormatter;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Kafka's console consumer, in two steps. Between them, its settings can be had as it has merged them. A second reading
 * would fail on a pipe, and might differ from the tool's.
 */
public final class ConsumerTool {
    private static final String TOOL = "org.apache.kafka.tools.consumer.ConsoleConsumer";
    private static final String GROUP_ID = "group.id";

    private final List<String> arguments;
    private final Object options;

    private ConsumerTool(List<String> arguments, Object options) {
        this.arguments = arguments;
        this.options = options;
    }

    public static void main(String[] args) throws Throwable {
        Optional<String> failure = parse(List.of(args)).run();
        if (failure.isPresent()) {
            Program.say(failure.get());
            Exit.exit(1);
        }
    }

    /** Ends the process if an argument is wrong. */
    public static ConsumerTool parse(List<String> arguments) throws Throwable {
        return new ConsumerTool(arguments, Hidden.create(TOOL + "Options", (Object) arguments.toArray(String[]::new)));
    }

    public Properties consumerSettings() throws Throwable {
        return (Properties) Hidden.call(options, "consumerProps");
    }

    public MessageFormatter formatter() throws Throwable {
        return (MessageFormatter) Hidden.call(options, "formatter");
    }

    /** Prints records until the tool ends. Returns the failure that has ended it, which Kafka's tool would only log. */
    public Optional<String> run() throws Throwable {
        Class<?> tool = Class.forName(TOOL);
        Properties settings = consumerSettings();
        SecurityProbe probe = SecurityProbe.start(settings);
        boolean hasGroup = !isInvented(String.valueOf(settings.get(GROUP_ID)));
        if (hasGroup) {
            Hidden.call(tool, "maybePrintConsumerProtocolMessage", options);
        } else {
            settings.remove(GROUP_ID);
            settings.put("enable.auto.commit", "false");
        }
        WatchedConsumer consumer = new WatchedConsumer(settings, hasGroup);
        Object wrapper = Hidden.create(TOOL + "$ConsumerWrapper", options, consumer);
        Hidden.call(tool, "addShutdownHook", wrapper, options);
        try {
            Object countMax = Hidden.call(options, "maxMessages");
            Object skipsErrors = Hidden.call(options, "skipMessageOnError");
            Hidden.call(tool, "process", countMax, formatter(), wrapper, System.out, skipsErrors);
        } finally {
            end(tool, wrapper);
        }
        if (consumer.failure().isEmpty() && !consumer.hasRead()) {
            probe.await();
        }
        return consumer.failure().map(Failures::describe);
    }

    private void end(Class<?> tool, Object wrapper) throws Throwable {
        try {
            Hidden.call(wrapper, "cleanup");
            formatter().close();
            Hidden.call(tool, "reportRecordCount");
        } finally {
            // The tool's shutdown hook waits for this.
            ((CountDownLatch) Hidden.constant(tool, "SHUTDOWN_LATCH")).countDown();
        }
    }

    /** Without a group from the user, the tool makes up a name. A user may give such a name too, to go on with it. */
    private boolean isInvented(String group) throws IOException {
        if (!group.matches("console-consumer-\\d+")) {
            return false;
        }
        for (String argument : arguments) {
            File file = new File(argument.replaceFirst("^-[^=]*=", ""));
            boolean isSettings = file.isFile() && file.canRead() && file.length() < 1 << 20;
            if ((isSettings ? Files.readString(file.toPath(), ISO_8859_1) : argument).contains(group)) {
                return false;
            }
        }
        return true;
    }
}
