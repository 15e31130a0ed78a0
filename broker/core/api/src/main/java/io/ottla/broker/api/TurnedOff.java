package io.ottla.broker.api;

import io.ottla.wire.api.ErrorCode;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses requests for a feature that is turned off. Clients show only their own text for this error, so the first
 * refusal logs the step that turns the feature on. Called from any thread.
 */
public final class TurnedOff {
    private static final Logger LOG = LoggerFactory.getLogger(TurnedOff.class);

    private final String feature;
    private final String step;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** @param feature in the plural, such as "share groups" */
    public TurnedOff(String feature, String step) {
        this.feature = feature;
        this.step = step;
    }

    public ErrorCode refuse() {
        if (!hasWarned.getAndSet(true)) {
            LOG.warn("A client asks for {}, which are turned off. {}", feature, step);
        }
        return ErrorCode.UNSUPPORTED_VERSION;
    }
}
