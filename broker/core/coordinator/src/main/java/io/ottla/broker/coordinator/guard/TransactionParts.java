package io.ottla.broker.coordinator.guard;

import io.ottla.broker.coordinator.transaction.MarkerWriter;
import io.ottla.broker.coordinator.transaction.ProducerIdSource;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;

/** The parts of transaction support that API handlers use. */
public record TransactionParts(
        GuardedPartitions guarded,
        MarkerWriter markers,
        LostMarkers lostMarkers,
        TransactionCoordinators coordinators,
        ProducerIdSource producerIds) {}
