package io.ottla.tools;

import java.util.Locale;

/**
 * The program that {@code bin/ottla} asks {@link Tool} to run.
 *
 * @param name such as "kafka-topics", "read" or "demo"
 * @param launcher the path of {@code bin/ottla}
 */
record ToolCall(String name, String mainClass, CalledBy calledBy, String launcher) {

    enum CalledBy {
        /** Such as {@code kafka-topics.sh}. The tool behaves as in Kafka, but takes a profile. */
        LINK,
        /** Such as {@code ottla kafka-topics}, or {@code ottla read}. */
        LONG,
        /** Such as {@code ottla topics}. The tool gets Ottla's guards and exit codes. */
        SHORT
    }

    static ToolCall ofLauncher() {
        return new ToolCall(
                System.getProperty("ottla.tool.name"),
                System.getProperty("ottla.tool"),
                CalledBy.valueOf(System.getProperty("ottla.tool.called").toUpperCase(Locale.ROOT)),
                System.getProperty("ottla.launcher"));
    }

    boolean isOfKafka() {
        return name.startsWith("kafka-");
    }
}
