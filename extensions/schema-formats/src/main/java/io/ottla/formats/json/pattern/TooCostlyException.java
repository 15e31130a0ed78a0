package io.ottla.formats.json.pattern;

/** The check of a value needs too much time or stack. The message lacks its subject: "takes more than 100 steps". */
public final class TooCostlyException extends RuntimeException {
    public TooCostlyException(String message) {
        super(message, null, false, false);
    }
}
