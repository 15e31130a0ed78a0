package io.ottla.storage.budget;

/** Estimates the heap that values take. */
public final class HeapBytes {
    private static final int STRING = 48;

    private HeapBytes() {}

    /** A string with its array. Each character counts twice, as it does once one of them is beyond Latin-1. */
    public static long of(String text) {
        return STRING + 2L * text.length();
    }
}
