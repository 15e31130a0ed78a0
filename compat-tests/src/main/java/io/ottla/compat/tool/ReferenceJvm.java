package io.ottla.compat.tool;

import io.ottla.compat.Installation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The JVM options and jars for the broker and tools of Kafka, the reference that Ottla is compared with. */
public enum ReferenceJvm {
    /**
     * A small heap and a quick start, for tests. The first run of a main class ends by writing a class archive. With
     * this archive, later runs start in about a third of the time. The tools that are clients share one archive.
     */
    QUICK(""),

    /** The same as {@link #QUICK}, but with the jars of the previous Kafka release. */
    FORMER("former"),

    /** The same with Kafka 4.1, which only {@code -Plong} downloads. */
    KAFKA_4_1("kafka-4.1"),

    /** The same with Kafka 3.9, which only {@code -Plong} downloads. */
    KAFKA_3_9("kafka-3.9"),

    /** The same with Kafka 2.8, which needs ZooKeeper, and which only {@code -Plong} downloads. */
    KAFKA_2_8("kafka-2.8"),

    /** Like {@link #KAFKA_2_8}. The last release that refuses a new ApiVersions without naming its own versions. */
    KAFKA_2_3("kafka-2.3"),

    /** Like {@link #KAFKA_2_8}. The oldest release that can be mirrored. */
    KAFKA_2_1("kafka-2.1"),

    /** The options of Kafka's own start scripts, for measurements. */
    STOCK("") {
        @Override
        List<String> options(String mainClass, String stockHeap) {
            List<String> options = new ArrayList<>(List.of(stockHeap.split(" ", -1)));
            options.addAll(List.of(
                    "-server",
                    "-XX:+UseG1GC",
                    "-XX:MaxGCPauseMillis=20",
                    "-XX:InitiatingHeapOccupancyPercent=35",
                    "-XX:+ExplicitGCInvokesConcurrent",
                    "-Djava.awt.headless=true",
                    "-Dcom.sun.management.jmxremote=true",
                    "-Dcom.sun.management.jmxremote.authenticate=false",
                    "-Dcom.sun.management.jmxremote.ssl=false"));
            return options;
        }
    };

    private static final String BROKER_HEAP = "-Xmx1G -Xms1G";
    private static final String TOOL_HEAP = "-Xmx256M";

    private final String module;

    ReferenceJvm(String module) {
        this.module = module;
    }

    /** The command that runs Kafka's broker. */
    public List<String> broker(Path propertiesFile) {
        return command("kafka.Kafka", BROKER_HEAP, "broker", List.of(propertiesFile.toString()));
    }

    /** The command that runs one of Kafka's tools. */
    public List<String> tool(String mainClass, List<String> arguments) {
        return command(mainClass, TOOL_HEAP, "tools", arguments);
    }

    List<String> options(String mainClass, String stockHeap) {
        String archive = module + (mainClass.startsWith("org.apache.kafka.tools.") ? "tools" : mainClass) + ".jsa";
        return List.of(
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xlog:disable",
                "-Xlog:all=error:stderr",
                "-XX:+AutoCreateSharedArchive",
                "-XX:SharedArchiveFile=" + folder("archives").resolve(archive));
    }

    private List<String> command(String mainClass, String stockHeap, String logging, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Installation.java().toString());
        command.addAll(options(mainClass, stockHeap));
        command.add("-Dlog4j2.configurationFile=" + Installation.referenceLogging(logging));
        command.add("-cp");
        command.add(Installation.referenceClassPath(module));
        command.add(mainClass);
        command.addAll(arguments);
        return command;
    }

    private static Path folder(String name) {
        try {
            return Files.createDirectories(Installation.scratch().resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
