package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;

/** A rule that a history has to keep. It gets each event in the second pass. */
interface Check {
    void see(Entry entry);

    /** Judges what is left after the last event. */
    default void finish() {}
}
