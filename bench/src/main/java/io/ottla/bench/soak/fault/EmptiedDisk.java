package io.ottla.bench.soak.fault;

import io.ottla.broker.node.TemporaryFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A node's disk is replaced by an empty one, which is formatted as the manual says. */
final class EmptiedDisk implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.endNode();
        Path data = strike.node().process().dataFolder().toRealPath();
        TemporaryFolders.delete(List.of(data));
        Files.createDirectory(data);
        strike.cluster().format(strike.node());
        strike.node().launch();
        strike.last(2, 10);
    }
}
