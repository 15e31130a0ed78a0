package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Refusal;
import java.util.Locale;

/** The changes that a console allows. Each level includes those before it. */
public enum Writes {
    NONE,
    MESSAGES,
    /** Released without the changes of {@link #ADMIN}, so an upgrade must not let it include them. */
    ALL,
    /** Also users, ACLs and quotas. A password or a right reaches beyond the console. */
    ADMIN;

    public static final String KEY = "ottla.console.writes";

    /** The value of {@link #KEY}. */
    public String value() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean includes(Writes other) {
        return compareTo(other) >= 0;
    }

    /** Refuses a request that needs a higher level. */
    public void require(Writes needed) throws Refusal {
        if (!includes(needed)) {
            throw new Refusal(
                    Refusal.FORBIDDEN, "this is switched off: start the broker with " + KEY + "=" + needed.value());
        }
    }
}
