package io.ottla.broker.coordinator.runtime;

import java.util.Locale;

/**
 * The stages of a {@link Coordinator}.
 *
 * <pre>
 *   LOADING ──whole log applied─► ACTIVE
 *   LOADING ──log unreadable────► FAILED
 *   ACTIVE  ──failure───────────► DROPPED
 *   any     ──leadership lost───► DROPPED
 * </pre>
 *
 * <p>A failed coordinator refuses all requests until this broker loses the leadership. A dropped coordinator has ended.
 * If it was active and failed, {@link CoordinatorTable} starts another one.
 */
enum CoordinatorStage {
    LOADING,
    ACTIVE,
    FAILED,
    DROPPED;

    /** The stage's name in metrics. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
