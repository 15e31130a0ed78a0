package io.ottla.broker.status.wiring;

import io.ottla.broker.api.discovery.OwnQuestion;
import io.ottla.broker.data.share.SharePartitions;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.part.Broker;
import io.ottla.broker.status.lag.QueueSums;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Tells the {@link QueueSums} of a group to a user who may describe it, for the topics that the user may describe. */
record DeliveriesQuestion(Broker broker) implements OwnQuestion {
    @Override
    public boolean isIn(List<RawTaggedField> ofRequest) {
        return ofRequest.stream().anyMatch(field -> field.tag() == PrivateTags.DELIVERIES);
    }

    @Override
    public Optional<OwnQuestion> askedBy(RequestContext client) {
        return Optional.of(this);
    }

    @Override
    public CompletableFuture<List<RawTaggedField>> answer(List<RawTaggedField> ofRequest, Access access) {
        String groupId = QueueSums.groupIn(ofRequest).orElseThrow();
        if (!access.sees(Operation.DESCRIBE, ResourceKind.GROUP, groupId)) {
            return CompletableFuture.completedFuture(List.of());
        }
        Set<Uuid> topics = VisibleIds.of(broker, access);
        return broker.sharePartitions()
                .map(SharePartitions::figures)
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()))
                .thenApply(all -> QueueSums.of(all, groupId, topics::contains).toFields())
                .exceptionally(_ -> List.of());
    }
}
