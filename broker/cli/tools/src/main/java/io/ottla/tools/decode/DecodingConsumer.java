package io.ottla.tools.decode;

import io.ottla.registry.parse.Parser;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Program;
import io.ottla.tools.registry.RegistryClient;
import io.ottla.tools.registry.RemoteSchemas;
import io.ottla.tools.shortname.ConsumerTool;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The main class of {@code ottla consume --decode}. It takes its own two options, and gives the others to Kafka's tool. */
public final class DecodingConsumer {

    private DecodingConsumer() {}

    public static void main(String[] args) throws Throwable {
        Program.run(() -> {
            DecodeOptions options = DecodeOptions.of(List.of(args));
            ConsumerTool tool = parseQuietly(options.ofKafka());
            connect(tool, options);
            Optional<String> failure = tool.run();
            if (failure.isPresent()) {
                throw new FailedException(failure.get());
            }
        });
    }

    /** The tool warns of deprecated options on the standard output, which must have only JSON. */
    private static ConsumerTool parseQuietly(List<String> arguments) throws Throwable {
        PrintStream out = System.out;
        System.setOut(System.err);
        try {
            return ConsumerTool.parse(arguments);
        } finally {
            System.setOut(out);
        }
    }

    private static void connect(ConsumerTool tool, DecodeOptions options) throws Throwable {
        JsonLines formatter = (JsonLines) tool.formatter();
        Map<Object, Object> given = new HashMap<>(tool.consumerSettings());
        given.putAll(formatter.settings());
        RegistryClient registry = RegistryClient.connect(options.registry(), given);
        formatter.use(new RemoteSchemas(registry, new Parser(Program.formats())), Program::say);
    }
}
