package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.batch.Compression;

/**
 * Starts simple coordinators, which take the place of group coordinators in tests of transactions. Instead of groups,
 * each has a {@link Diary}, which stores words under names.
 */
public final class DiaryTopic {
    private DiaryTopic() {}

    public static Coordinators<?, ?, ?> coordinators(SimulatedBroker broker) {
        Coordinators<?, ?, ?> diaries = new Coordinators<>(new Diary.Kind(Compression.NONE), broker.service);
        diaries.begin();
        return diaries;
    }
}
