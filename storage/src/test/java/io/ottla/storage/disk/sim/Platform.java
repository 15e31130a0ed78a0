package io.ottla.storage.disk.sim;

import java.util.Comparator;
import java.util.Locale;

/** The system whose rules a {@link SimulatedDisk} has. */
public enum Platform {
    LINUX,
    /** Names ignore case. */
    MACOS,
    /**
     * Names ignore case, and some are reserved. A rename neither moves a folder with an open file, nor replaces a folder
     * or an open file. As on a real machine, a {@code WindowsDisk} lies between these rules and the caller.
     */
    WINDOWS;

    /** The platform of the tests that name none. {@code -Dottla.disk=windows} chooses another. */
    public static final Platform CHOSEN =
            valueOf(System.getProperty("ottla.disk", "linux").toUpperCase(Locale.ROOT));

    Comparator<String> orderOfNames() {
        return this == LINUX ? Comparator.naturalOrder() : String.CASE_INSENSITIVE_ORDER;
    }
}
