package io.ottla.compat.accidents;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.ElectionType;

/** Accidents in which several nodes end together. Each returns the time from the last start until writes go on. */
final class Restarts {

    /** Longer than a broker's session, so that the early nodes have taken their decisions. */
    private static final Duration LATER = Duration.ofSeconds(20);

    private Restarts() {}

    static Optional<Duration> allKilled(ThreeNodes nodes, int... returning) throws Exception {
        nodes.kill(1, 2, 3);
        nodes.launch(returning);
        return nodes.numbers().timeToWrite();
    }

    /** Only one node keeps the whole log of each partition, and it is another for each. */
    static Optional<Duration> powerFailure(ThreeNodes nodes) throws Exception {
        nodes.kill(1, 2, 3);
        for (int partition = 0; partition < 3; partition++) {
            nodes.log(partition + 1, partition).cutTo(40);
            nodes.log((partition + 1) % 3 + 1, partition).cutTo(70);
        }
        nodes.launch(1, 2, 3);
        return nodes.numbers().timeToWrite();
    }

    static Optional<Duration> electionByHand(ThreeNodes nodes) throws Exception {
        nodes.kill(1, 2, 3);
        nodes.log(1, 0).cutTo(40);
        nodes.log(2, 1).cutTo(40);
        nodes.launch(1, 2);
        if (nodes.operator().isPresent()) {
            nodes.operator().finds("no-leader", 3, "broker-down");
            nodes.operator().runsCommandOf("no-leader");
            return nodes.numbers().timeToWrite();
        }
        Optional<Duration> elected = nodes.patience().time(() -> {
            nodes.admin()
                    .electLeaders(ElectionType.UNCLEAN, Set.copyOf(Numbers.PARTITIONS))
                    .partitions()
                    .get();
            return nodes.areInSync();
        });
        return nodes.numbers().timeToWrite().flatMap(written -> elected.map(written::plus));
    }

    static Optional<Duration> emptiedDisk(ThreeNodes nodes) throws Exception {
        nodes.kill(1, 2, 3);
        nodes.formatAgain(3);
        return startThirdLast(nodes);
    }

    static Optional<Duration> oldBackup(ThreeNodes nodes) throws Exception {
        Path data = nodes.node(3).dataFolder();
        Path backup = data.resolveSibling("backup");
        nodes.stop(3);
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, backup.resolve(data.relativize(file)));
            }
        }
        nodes.start(3);
        nodes.awaitInSync();
        nodes.numbers().write(100);

        nodes.kill(1, 2, 3);
        nodes.lose(data);
        Files.move(backup, data);
        return startThirdLast(nodes);
    }

    static Optional<Duration> lossAfterCleanStop(ThreeNodes nodes) throws Exception {
        nodes.stop(1, 2, 3);
        nodes.lose(nodes.log(3, 0).folder());
        nodes.log(3, 1).cutTo(40);
        nodes.launch(1, 2, 3);
        return nodes.numbers().timeToWrite();
    }

    static Optional<Duration> twoLostBesideSurvivor(ThreeNodes nodes) throws Exception {
        nodes.kill(2, 3);
        nodes.formatAgain(2, 3);
        nodes.launch(2, 3);
        return nodes.numbers().timeToWrite();
    }

    static Optional<Duration> twoLostBeforeSurvivor(ThreeNodes nodes) throws Exception {
        nodes.kill(1, 2, 3);
        nodes.formatAgain(2, 3);
        nodes.launch(2, 3);
        Thread.sleep(LATER);
        nodes.operator().isAdvised("start all controllers");
        nodes.launch(1);
        return nodes.numbers().timeToWrite();
    }

    private static Optional<Duration> startThirdLast(ThreeNodes nodes) throws InterruptedException {
        nodes.launch(1, 2);
        Thread.sleep(LATER);
        nodes.operator().finds("broker-down", 3);
        nodes.launch(3);
        return nodes.numbers().timeToWrite();
    }
}
