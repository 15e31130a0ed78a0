package io.ottla.tools;

import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.tools.command.AddedOptions;
import java.util.List;

/** The options that Ottla adds to one of Kafka's tools. The first of them chooses a main class of our own. */
enum Addition {
    DECODE(
            "org.apache.kafka.tools.consumer.ConsoleConsumer",
            "io.ottla.tools.decode.DecodingConsumer",
            AddedOptions.FOR_DECODING),
    ENCODE(
            "org.apache.kafka.tools.ConsoleProducer",
            "io.ottla.tools.encode.EncodingProducer",
            AddedOptions.FOR_ENCODING);

    private static final int WRONG_USE = 2;

    private final String ofKafka;

    /** Only a name, since the class has its libraries only with the first option. */
    private final String own;

    private final List<Option<?>> options;

    Addition(String ofKafka, String own, List<Option<?>> options) {
        this.ofKafka = ofKafka;
        this.own = own;
        this.options = options;
    }

    /** Returns the main class that a tool's arguments ask for. Ends the process if they do not go together. */
    static String mainClass(ToolCall call, ToolArguments arguments) {
        for (Addition addition : values()) {
            if (addition.ofKafka.equals(call.mainClass())) {
                return addition.choose(call, arguments);
            }
        }
        return call.mainClass();
    }

    private String choose(ToolCall call, ToolArguments arguments) {
        if (arguments.has("--help") && call.calledBy() != ToolCall.CalledBy.LINK) {
            // Kafka's tool prints its help there, too.
            Usage added = new Usage().section("Ottla adds these options to those of Kafka's tool below:", options);
            System.err.println(added.help("").strip() + "\n");
        }
        if (arguments.has(options.getFirst().toString())) {
            return own;
        }
        for (Option<?> option : options.subList(1, options.size())) {
            if (arguments.has(option + "(=.*)?")) {
                System.err.println("ottla: " + option + " goes only with " + options.getFirst());
                System.exit(WRONG_USE);
            }
        }
        return ofKafka;
    }
}
