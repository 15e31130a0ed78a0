package io.ottla.compat.accidents;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;

/** Accidents in which a running node cannot work. It leads one partition and follows two. Each returns the pause of writes while the fault lasts. */
final class Stalls {

    private Stalls() {}

    static Optional<Duration> fullDisk(ThreeNodes nodes, long freeBytes, Duration lasts) throws Exception {
        nodes.disk(1).fillUp();
        nodes.disk(1).makeRoom(freeBytes);
        Optional<Duration> pause = nodes.numbers().longestTimeToWrite(lasts);
        nodes.operator().finds("disk-full", 1);
        nodes.disk(1).makeRoom();
        return pause;
    }

    static Optional<Duration> hungDisk(ThreeNodes nodes, int id) throws Exception {
        FutureTask<Optional<Duration>> pause = new FutureTask<>(() -> {
            Optional<Duration> time = nodes.numbers().timeToWrite();
            nodes.operator().finds("disk-hangs", id);
            return time;
        });
        nodes.disk(id).whileHanging(pause);
        return pause.get();
    }

    static Optional<Duration> frozen(ThreeNodes nodes, int id) throws Exception {
        nodes.node(id).signal("STOP");
        Optional<Duration> pause = nodes.numbers().timeToWrite();
        nodes.operator().finds("broker-down", id);
        nodes.node(id).signal("CONT");
        return pause;
    }
}
