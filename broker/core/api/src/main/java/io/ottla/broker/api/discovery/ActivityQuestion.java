package io.ottla.broker.api.discovery;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Answers the console of another broker, which keeps a history. The report names all topics and groups, so it needs
 * {@code ClusterAction}, the right of brokers. Other clients get a response without the report.
 */
public record ActivityQuestion(Supplier<CompletableFuture<List<RawTaggedField>>> reports) implements OwnQuestion {
    @Override
    public boolean isIn(List<RawTaggedField> ofRequest) {
        return ofRequest.stream().anyMatch(field -> field.tag() == PrivateTags.ACTIVITY);
    }

    @Override
    public CompletableFuture<List<RawTaggedField>> answer(List<RawTaggedField> ofRequest, Access access) {
        return access.may(Operation.CLUSTER_ACTION) ? reports.get() : CompletableFuture.completedFuture(List.of());
    }
}
