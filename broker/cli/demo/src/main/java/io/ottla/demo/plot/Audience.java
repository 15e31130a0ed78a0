package io.ottla.demo.plot;

import java.util.Locale;

/** The three consumer groups that read the events of the cricket matches. */
public enum Audience {
    SCOREBOARD,
    NOTIFICATIONS,
    STATISTICS;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
