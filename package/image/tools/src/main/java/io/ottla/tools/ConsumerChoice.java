package io.ottla.tools;

/** Adds the options {@code --decode} and {@code --schema-registry} to Kafka's console consumer. */
final class ConsumerChoice {
    static final String OF_KAFKA = "org.apache.kafka.tools.consumer.ConsoleConsumer";

    /** Only named here, since its libraries are on the class path only with {@code --decode}. */
    private static final String DECODING = "io.ottla.tools.decode.DecodingConsumer";

    /** Set if the user has called a link with the name of Kafka's script, whose help stays as it is in Kafka. */
    private static final String BY_LINK = "ottla.tool.link";

    private static final int WRONG_USE = 2;
    private static final String HELP = """
        Ottla adds these options to those of Kafka's tool below:

        --decode               Prints each record as one line of JSON. Keys and values in Avro, Protobuf and JSON Schema are
                               decoded with the help of a schema registry.
        --schema-registry URL  The registry, for decoding. By default, it is schema.registry.url in the file of the command's or
                               the profile's settings, or else port 8081 of the bootstrap servers. That file also has the
                               login, as basic.auth.user.info=NAME:PASSWORD.
        """;

    private ConsumerChoice() {}

    /** Returns the consumer that the arguments ask for. Ends the process if they do not go together. */
    static String mainClass(ToolArguments arguments) {
        if (arguments.has("--help") && !Boolean.getBoolean(BY_LINK)) {
            // Kafka's tool prints its help there, too.
            System.err.println(HELP);
        }
        if (arguments.has("--decode")) {
            return DECODING;
        }
        if (arguments.has("--schema-registry(=.*)?")) {
            System.err.println("ottla: --schema-registry goes only with --decode");
            System.exit(WRONG_USE);
        }
        return OF_KAFKA;
    }
}
