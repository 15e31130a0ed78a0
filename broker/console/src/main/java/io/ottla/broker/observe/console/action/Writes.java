package io.ottla.broker.observe.console.action;

import io.ottla.broker.observe.console.request.Refusal;
import java.util.Locale;

/** The changes that a console allows. Each level includes those before it. */
public enum Writes {
    NONE,
    MESSAGES,
    ALL;

    public static final String KEY = "ottla.console.writes";

    /** The value of {@link #KEY}. */
    public String value() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Refuses a request that needs a higher level. */
    public void require(Writes needed) throws Refusal {
        if (compareTo(needed) < 0) {
            throw new Refusal(
                    Refusal.FORBIDDEN, "this is switched off: start the broker with " + KEY + "=" + needed.value());
        }
    }
}
