package io.ottla.tools.decode;

import io.ottla.schemas.format.Format;
import io.ottla.schemas.parse.Parser;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.apache.kafka.common.KafkaException;

/** The main class of {@code ottla consume --decode}. It takes its own two options, and gives the others to Kafka's tool. */
public final class DecodingConsumer {
    private static final int FAILED = 1;
    private static final int WRONG_USE = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private DecodingConsumer() {}

    public static void main(String[] args) throws Throwable {
        try {
            DecodeOptions options = DecodeOptions.of(List.of(args));
            KafkaTool tool = parseQuietly(options.ofKafka());
            connect(tool, options);
            tool.run();
        } catch (WrongUseException wrong) {
            exit(WRONG_USE, wrong.getMessage());
        } catch (RegistryException | KafkaException failure) {
            exit(FAILED, failure.getMessage() + (failure.getCause() == null ? "" : ": " + failure.getCause()));
        }
    }

    /** The tool warns of deprecated options on the standard output, which must have only JSON. */
    private static KafkaTool parseQuietly(List<String> arguments) throws Throwable {
        PrintStream out = System.out;
        System.setOut(System.err);
        try {
            return KafkaTool.parse(arguments);
        } finally {
            System.setOut(out);
        }
    }

    private static void connect(KafkaTool tool, DecodeOptions options) throws Throwable {
        JsonLines formatter = (JsonLines) tool.formatter();
        Map<Object, Object> given = new HashMap<>(tool.consumerSettings());
        given.putAll(formatter.settings());
        RegistryClient registry = new RegistryClient(RegistrySettings.of(options.registry(), given), TIMEOUT, PAUSE);
        registry.check();
        Parser parser = new Parser(ServiceLoader.load(Format.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList());
        formatter.use(new RemoteSchemas(registry, parser, () -> System.nanoTime() / 1_000_000), DecodingConsumer::say);
    }

    /** A message may quote a record or a registry, whose control characters must not reach the terminal. */
    private static void say(String message) {
        System.err.println("ottla: " + message.replaceAll("[\\p{Cc}\\p{Cf}]", "?"));
    }

    private static void exit(int code, String message) {
        say(message);
        System.exit(code);
    }
}
