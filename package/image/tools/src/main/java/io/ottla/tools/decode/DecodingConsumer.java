package io.ottla.tools.decode;

import io.ottla.schemas.parse.Parser;
import io.ottla.tools.command.Program;
import io.ottla.tools.registry.RegistryClient;
import io.ottla.tools.registry.RemoteSchemas;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The main class of {@code ottla consume --decode}. It takes its own two options, and gives the others to Kafka's tool. */
public final class DecodingConsumer {

    private DecodingConsumer() {}

    public static void main(String[] args) throws Throwable {
        Program.run(() -> {
            DecodeOptions options = DecodeOptions.of(List.of(args));
            KafkaTool tool = parseQuietly(options.ofKafka());
            connect(tool, options);
            tool.run();
        });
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
        RegistryClient registry = RegistryClient.connect(options.registry(), given);
        formatter.use(new RemoteSchemas(registry, new Parser(Program.formats())), Program::say);
    }
}
