package io.ottla.broker.net;

import io.ottla.broker.metrics.traffic.TrafficReport;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The traffic that the I/O loops of a server have counted. Any thread may take it. */
@FunctionalInterface
public interface TrafficSource {
    /** Asks each loop for its traffic since the last call. A loop that hangs answers late, and one that has ended never. */
    List<CompletableFuture<TrafficReport>> take();
}
