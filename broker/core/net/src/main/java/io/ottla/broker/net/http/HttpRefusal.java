package io.ottla.broker.net.http;

import java.io.IOException;

/** A request is malformed, or has met a limit of its port. The message is for the client, and names the limit. */
public final class HttpRefusal extends IOException {
    private static final long serialVersionUID = 1L;

    public static final int MALFORMED = 400;
    public static final int BODY_TOO_LARGE = 413;
    public static final int UNAVAILABLE = 503;

    static final int NOT_FOUND = 404;
    static final int TIMEOUT = 408;
    static final int LINE_TOO_LONG = 414;
    static final int HEADERS_TOO_LARGE = 431;
    static final int NOT_IMPLEMENTED = 501;

    private final int status;

    HttpRefusal(int status, String message) {
        super(message);
        this.status = status;
    }

    static HttpRefusal bodyBeyond(int bytesMax) {
        String limit = bytesMax < 1 << 20 ? (bytesMax >> 10) + " KiB" : (bytesMax >> 20) + " MiB";
        return new HttpRefusal(
                BODY_TOO_LARGE, "the body of a request has at most " + bytesMax + " bytes (" + limit + ") here");
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }
}
