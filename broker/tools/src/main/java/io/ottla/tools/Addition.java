package io.ottla.tools;

import java.util.List;

/** The options that Ottla adds to one of Kafka's tools. The first of them chooses a main class of our own. */
enum Addition {
    DECODE("org.apache.kafka.tools.consumer.ConsoleConsumer", "io.ottla.tools.decode.DecodingConsumer", """
        --decode               Prints each record as one line of JSON. Keys and values in Avro, Protobuf and JSON Schema are
                               decoded with the help of a schema registry.
        --schema-registry URL  The registry, for decoding. By default, it is schema.registry.url in the file of the command's or
                               the profile's settings, or else port 8081 of the bootstrap servers. That file also has the
                               login, as basic.auth.user.info=NAME:PASSWORD.
        """),
    ENCODE("org.apache.kafka.tools.ConsoleProducer", "io.ottla.tools.encode.EncodingProducer", """
        --encode               Reads JSON, and writes it in Avro, Protobuf or JSON Schema by the subjects TOPIC-value and
                               TOPIC-key. It takes values, or the lines of 'ottla consume --decode'.
        --input FORM           'values', or 'records' such as {"key":"a","value":{"id":17}}.
        --json-form FORM       For Avro: 'plain' has Base64 and decimal numbers, and 'avro' is Avro's own JSON, as from
                               avro-tools or kafka-avro-console-consumer.
        --dry-run              Checks the input, and sends nothing.
        --keep-partition       Sends each record to the partition that it names.
        --keep-timestamp       Gives each record the timestamp that it names.
        --value-subject NAME   Another subject for the values.
        --value-version N      A number or 'latest'. By default, it is the version that a record names, or else the latest.
        --value-message NAME   The message of a Protobuf file. By default, it is the one that a record names, or the first.
        --key-subject NAME     The same three for the keys. Without a subject, a key is a text.
        --key-version N
        --key-message NAME
        --schema-registry URL  The registry, as in 'ottla consume --help'.
        """);

    /** Set if the user has called a link with the name of Kafka's script, whose output stays as it is in Kafka. */
    static final String BY_LINK = "ottla.tool.link";

    private static final int WRONG_USE = 2;

    private final String ofKafka;

    /** Only a name, since the class has its libraries only with the first option. */
    private final String own;

    private final String help;

    Addition(String ofKafka, String own, String help) {
        this.ofKafka = ofKafka;
        this.own = own;
        this.help = help;
    }

    /** Returns the main class that a tool's arguments ask for. Ends the process if they do not go together. */
    static String mainClass(String tool, ToolArguments arguments) {
        for (Addition addition : values()) {
            if (addition.ofKafka.equals(tool)) {
                return addition.choose(arguments);
            }
        }
        return tool;
    }

    private String choose(ToolArguments arguments) {
        if (arguments.has("--help") && !Boolean.getBoolean(BY_LINK)) {
            // Kafka's tool prints its help there, too.
            System.err.println("Ottla adds these options to those of Kafka's tool below:\n\n" + help);
        }
        List<String> options = help.lines()
                .filter(line -> line.startsWith("--"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
        if (arguments.has(options.getFirst())) {
            return own;
        }
        for (String option : options.subList(1, options.size())) {
            if (arguments.has(option + "(=.*)?")) {
                System.err.println("ottla: " + option + " goes only with " + options.getFirst());
                System.exit(WRONG_USE);
            }
        }
        return ofKafka;
    }
}
