package io.ottla.broker.status;

import java.util.Locale;

/** How urgent a finding is, from the least. */
public enum Level {
    GOOD,
    /** Worth knowing, but no reason for an alarm. */
    NOTE,
    WARNING,
    BAD;

    /** The name in JSON. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
