package io.ottla.broker.text.terminal;

/**
 * The destination of standard output or standard error. Java cannot examine the two streams separately, so
 * {@code bin/ottla} does, and sets the system properties {@code ottla.terminal.*}.
 */
public enum Terminal {
    /** A pipe or a file. */
    NONE,
    /** A terminal with {@code NO_COLOR} or {@code TERM=dumb}. It gets no escape sequences. */
    PLAIN,
    COLOURED;

    public static Terminal ofStandardOutput() {
        return of("ottla.terminal.out");
    }

    public static Terminal ofStandardError() {
        return of("ottla.terminal.err");
    }

    private static Terminal of(String property) {
        if (!Boolean.getBoolean(property)) {
            return NONE;
        }
        return "false".equals(System.getProperty("ottla.terminal.colour")) ? PLAIN : COLOURED;
    }

    public boolean isPresent() {
        return this != NONE;
    }

    /** Returns the text in a colour, or unchanged without colours. Pass foreign text through {@link SafeText} first. */
    public String paint(Colour colour, String text) {
        return this == COLOURED && !text.isEmpty() ? colour.around(text) : text;
    }
}
