package io.ottla.broker.console.history;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What the history needs from its node.
 *
 * @param ownReport the report of this broker, for which no request is needed
 * @param others reaches the other brokers, from several threads at once
 * @param steadyMs a clock that never jumps
 */
public record HistorySource(
        Supplier<ClusterView> views,
        Supplier<CompletableFuture<List<RawTaggedField>>> ownReport,
        BrokerCalls others,
        LongSupplier steadyMs) {

    /** The longest wait for a report. The broker itself may wait 5 s for each silent leader. */
    public static final int ANSWER_TIMEOUT_MS = 20_000;
}
