package io.ottla.formats.json.text;

/** A text is not JSON, or is past a limit. The message lacks its subject: "has more than 100 levels". */
public final class BadJsonException extends Exception {
    private final boolean isPastLimit;

    private BadJsonException(String message, boolean isPastLimit) {
        super(message, null, false, false);
        this.isPastLimit = isPastLimit;
    }

    static BadJsonException malformed(String message) {
        return new BadJsonException(message, false);
    }

    static BadJsonException pastLimit(String message) {
        return new BadJsonException(message, true);
    }

    public boolean isPastLimit() {
        return isPastLimit;
    }
}
