package io.ottla.bench.soak.fault;

import java.io.IOException;
import java.io.UncheckedIOException;

/** No write to a node's disk returns. */
final class HungDisk implements Fault {
    @Override
    public void cause(Strike strike) throws IOException {
        strike.node().disk().whileHanging(() -> {
            try {
                strike.last(3, 15);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                // The flag would keep the disk from being thawed.
                throw new IllegalStateException("interrupted while a disk hangs", e);
            }
        });
    }
}
