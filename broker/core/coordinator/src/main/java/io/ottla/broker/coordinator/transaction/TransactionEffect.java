package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.storage.TopicPartition;
import java.util.SortedSet;

/** Work that a transaction coordinator asks for. {@link TransactionCoordinatorKind} carries it out. */
sealed interface TransactionEffect extends Effect {

    /**
     * Writes markers, and reports each partition's answer as {@link TransactionCommand.MarkerAnswered}.
     *
     * @param round identifies the request; the answers repeat it
     * @param version the level of {@code transaction.version} that the client used
     */
    record WriteMarkers(
            String transactionalId,
            long round,
            ProducerIdAndEpoch producer,
            boolean commit,
            short version,
            SortedSet<TopicPartition> partitions)
            implements TransactionEffect {}

    /**
     * Fetches a new producer id, and reports it by {@link TransactionCommand.AbortWith}. This is needed to abort an
     * overdue transaction whose producer id has no epochs left.
     */
    record FetchProducerId(String transactionalId, ProducerIdAndEpoch producer) implements TransactionEffect {}
}
