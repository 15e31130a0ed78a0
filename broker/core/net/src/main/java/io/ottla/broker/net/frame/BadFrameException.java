package io.ottla.broker.net.frame;

import io.ottla.broker.refusal.Cause;

/** Tells that a frame has an invalid size. Has no stack trace, so it is cheap even if clients cause it often. */
public final class BadFrameException extends Exception {
    private static final int TLS_HANDSHAKE_RECORD = 0x16;
    private static final int TLS_MAJOR_VERSION = 3;

    private final Cause reason;

    public BadFrameException(int size, FrameLimit limit) {
        super(describe(size, limit), null, false, false);
        if (isTls(size)) {
            reason = Cause.TLS_UNEXPECTED;
        } else if (size < 0 || guess(size) != null) {
            reason = Cause.OTHER_PROTOCOL;
        } else {
            reason = Cause.REQUEST_TOO_LARGE;
        }
    }

    Cause reason() {
        return reason;
    }

    /** True if a connection that begins with these four bytes speaks another protocol. As a size, they are over 350 MB. */
    static boolean isForeign(int firstBytes) {
        return guess(firstBytes) != null;
    }

    private static boolean isTls(int firstBytes) {
        return firstBytes >>> 24 == TLS_HANDSHAKE_RECORD && (firstBytes >>> 16 & 0xff) == TLS_MAJOR_VERSION;
    }

    private static String describe(int size, FrameLimit limit) {
        String speech = guess(size);
        if (speech != null) {
            return "this port speaks the Kafka protocol, and the first bytes look like " + speech;
        }
        return size < 0
                ? "a frame has the size " + size
                : "a frame of " + size + " bytes is larger than " + limit.key() + " = " + limit.bytes();
    }

    /** The protocol that begins with these four bytes; null if that is not known. */
    private static String guess(int firstBytes) {
        if (isTls(firstBytes)) {
            return "a TLS handshake, which this port does not expect";
        }
        return switch (ascii(firstBytes)) {
            case "GET ", "HEAD", "POST", "PUT ", "DELE", "OPTI", "PATC", "CONN", "TRAC", "PRI " -> "an HTTP request";
            case "SSH-" -> "an SSH client";
            default -> null;
        };
    }

    private static String ascii(int fourBytes) {
        StringBuilder text = new StringBuilder(Integer.BYTES);
        for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            text.append((char) (fourBytes >>> shift & 0xff));
        }
        return text.toString();
    }
}
