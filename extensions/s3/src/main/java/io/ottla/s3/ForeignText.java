package io.ottla.s3;

/** Quotes the words of a store or of the SDK. */
final class ForeignText {
    /** Amazon names the missing right after the user's ARN, and the policy after that of the key. */
    private static final int CHARS_MAX = 600;

    private ForeignText() {}

    /** Makes a text one line of bounded length. */
    static String harmless(String text) {
        String line = text.replaceAll("[\\p{C}\\p{Z}]+", " ");
        return line.length() > CHARS_MAX ? line.substring(0, CHARS_MAX) + "..." : line;
    }
}
