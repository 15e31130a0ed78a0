package io.ottla.testkit;

import java.util.Locale;

/** The tiers of tests, which docs/internals/tests.md describes. */
public enum Tier {
    QUICK,
    FULL,
    LONG;

    /** The tier that Maven runs. A test that is started in another way has its long form. */
    public static Tier current() {
        return valueOf(System.getProperty("ottla.tier", "long").toUpperCase(Locale.ROOT));
    }

    /** Whether brokers and tools start in the way that costs least. {@code -Dottla.cheap.starts=true} asks for it in the long tier. */
    public static boolean hasCheapStarts() {
        return current() != LONG || Boolean.getBoolean("ottla.cheap.starts");
    }

    /** Chooses the size of a test, such as its number of records or of kills. */
    public static int size(int usual, int inLongTier) {
        return current() == LONG ? inLongTier : usual;
    }
}
