package io.ottla.compat.accidents;

import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.InvalidTopicException;

/** The accident in which node 1 moves to a file system whose names ignore case, and meets a topic in upper case. */
final class NamesWithoutCase {
    private static final String TWIN = Numbers.TOPIC.toUpperCase(Locale.ROOT);

    private NamesWithoutCase() {}

    /** Returns false if this machine cannot mount such a file system. */
    static boolean prepare(ThreeNodes nodes) throws IOException {
        return nodes.cluster().mountSpareDisk(1, node -> SmallDisk.mountIgnoringCase(node, ThreeNodes.DISK_BYTES));
    }

    /** The second topic is first created while the node is away, and then again while it runs. */
    static Optional<Duration> meetTwin(ThreeNodes nodes) throws Exception {
        nodes.stop(1);
        moveTo(nodes.disk(1).folder().resolve("data"), nodes);
        createTwin(nodes);
        nodes.start(1);
        Optional<Duration> pause = nodes.numbers().timeToWrite();
        nodes.operator().finds("name-clash", 1);
        nodes.admin().deleteTopics(List.of(TWIN)).all().get();
        nodes.awaitInSync();
        try {
            createTwin(nodes);
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof InvalidTopicException)) {
                throw failed;
            }
        }
        nodes.letFirstLead(Numbers.PARTITIONS.getFirst());
        return pause;
    }

    private static void createTwin(ThreeNodes nodes) throws ExecutionException, InterruptedException {
        nodes.admin()
                .createTopics(List.of(new NewTopic(TWIN, Map.of(0, List.of(2, 3, 1)))))
                .all()
                .get();
    }

    private static void moveTo(Path target, ThreeNodes nodes) throws IOException {
        Path data = nodes.node(1).dataFolder();
        try (Stream<Path> all = Files.walk(data)) {
            for (Path file : all.toList()) {
                Path copy = target.resolve(data.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.write(copy, Files.readAllBytes(file));
                }
            }
        }
        nodes.lose(data);
        Files.createSymbolicLink(data, target);
    }
}
