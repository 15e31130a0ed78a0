package io.ottla.compat.scripts;

import io.ottla.compat.Installation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A client that the script {@code install} in the folder of its language provides, and the programs that try it. */
enum ClientProgram {
    AIOKAFKA("aiokafka", "python/target/aiokafka/bin/python"),
    CONFLUENT("confluent-kafka", "python/target/confluent/bin/python"),
    KAFKA_GO("kafka-go", "go/target/kafka-go"),
    PLATFORMATIC("@platformatic/kafka", "node/target/node"),
    SARAMA("sarama", "go/target/sarama"),
    SARAMA_NEWEST_PROTOCOL("sarama with MaxVersion", "go/target/sarama");

    private final String title;
    private final String executable;

    ClientProgram(String title, String executable) {
        this.title = title;
        this.executable = executable;
    }

    /** The client's name in the matrix. */
    String title() {
        return title;
    }

    boolean isInstalled() {
        return Files.isExecutable(Path.of(path(executable)));
    }

    /** The command that tries the client's features, without its arguments. */
    List<String> features() {
        return switch (this) {
            case AIOKAFKA -> command(path("python/aio_kafka.py"));
            case CONFLUENT -> command(path("python/confluent.py"));
            case PLATFORMATIC -> command(path("node/platformatic.mjs"));
            case KAFKA_GO, SARAMA, SARAMA_NEWEST_PROTOCOL -> command();
        };
    }

    /** The command that {@link ProgramPeer} calls, without its arguments. */
    List<String> exchange() {
        return switch (this) {
            case AIOKAFKA -> command(path("python/aio_kafka_exchange.py"));
            case CONFLUENT -> command(path("python/confluent_exchange.py"));
            case PLATFORMATIC -> command(path("node/platformatic-exchange.mjs"));
            case KAFKA_GO, SARAMA, SARAMA_NEWEST_PROTOCOL -> command();
        };
    }

    private List<String> command(String... script) {
        return Stream.of(List.of("env"), variables(), List.of(path(executable)), List.of(script))
                .flatMap(List::stream)
                .toList();
    }

    private List<String> variables() {
        return switch (this) {
            case CONFLUENT -> List.of("LD_PRELOAD=" + path("python/target/librdkafka.so.1"));
            case PLATFORMATIC -> List.of("PLATFORMATIC_PACKAGE=platformatic-kafka-2");
            case SARAMA_NEWEST_PROTOCOL -> List.of("SARAMA_PROTOCOL=newest");
            case AIOKAFKA, KAFKA_GO, SARAMA -> List.of();
        };
    }

    private static String path(String relative) {
        return Installation.root()
                .resolve("compat-tests/clients")
                .resolve(relative)
                .toString();
    }
}
