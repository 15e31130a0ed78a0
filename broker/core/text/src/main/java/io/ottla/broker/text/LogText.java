package io.ottla.broker.text;

/** Makes text from clients and other servers safe for the log. */
public final class LogText {
    /** Longer texts are cut. A topic's name has at most 249 characters, but a client may send any name. */
    public static final int CHARS_MAX = 300;

    private LogText() {}

    /** Cuts a long text, and replaces line breaks and the like, by which its sender could forge lines of the log. */
    public static String printable(String text) {
        if (isShortAscii(text)) {
            return text;
        }
        StringBuilder printable = new StringBuilder();
        text.codePoints()
                .limit(CHARS_MAX)
                .forEach(letter -> printable.appendCodePoint(isPrinted(letter) ? letter : '?'));
        return text.codePointCount(0, text.length()) > CHARS_MAX
                ? printable.append("...").toString()
                : printable.toString();
    }

    /** A {@linkplain #printable printable} value in quotes, or the word {@code missing} for null. */
    public static String quoted(Object value) {
        return value == null ? "missing" : "\"" + printable(value.toString()) + "\"";
    }

    private static boolean isShortAscii(String text) {
        boolean isPlain = text.length() <= CHARS_MAX;
        for (int i = 0; isPlain && i < text.length(); i++) {
            isPlain = text.charAt(i) >= ' ' && text.charAt(i) <= '~';
        }
        return isPlain;
    }

    private static boolean isPrinted(int letter) {
        int type = Character.getType(letter);
        return type != Character.CONTROL
                && type != Character.FORMAT
                && type != Character.LINE_SEPARATOR
                && type != Character.PARAGRAPH_SEPARATOR;
    }
}
