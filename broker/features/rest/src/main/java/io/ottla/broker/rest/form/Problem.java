package io.ottla.broker.rest.form;

import io.ottla.broker.rest.send.Receipt;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.api.ErrorCode;

/** A reason to refuse a request or one record, with the codes of Confluent's REST proxy. The client reads the message. */
public final class Problem extends RuntimeException {
    public static final int MALFORMED = 400;
    public static final int RECORD_REFUSED = 40002;
    public static final int NOT_LOGGED_IN = 40101;
    public static final int FORBIDDEN = 40301;
    public static final int NO_ROUTE = 404;
    public static final int NO_TOPIC_IN_V2 = 40401;
    public static final int NO_PARTITION_IN_V2 = 40402;
    public static final int NO_TOPIC_OR_PARTITION = 40403;
    public static final int WRONG_METHOD = 405;
    public static final int TOO_LARGE = 413;
    public static final int WRONG_MEDIA_TYPE = 415;
    public static final int INVALID = 422;
    public static final int NO_KEY_SCHEMA = 42201;
    public static final int NO_VALUE_SCHEMA = 42202;
    public static final int MISFIT = 42203;
    public static final int INVALID_SCHEMA = 42205;
    public static final int THROTTLED = 429;
    public static final int RETRIABLE = 50003;
    public static final int BUSY = 503;

    private static final long serialVersionUID = 1L;

    /** A message may quote a name of any length, and a response may have thousands of messages. */
    private static final int MESSAGE_LENGTH_MAX = 400;

    private final int code;

    /** @param code an HTTP status, maybe followed by two more digits */
    public Problem(int code, String message) {
        super(message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX)), null, false, false);
        this.code = code;
    }

    static Problem of(Receipt.Failed failed) {
        ErrorCode error = failed.error();
        int code;
        if (error == ErrorCode.MESSAGE_TOO_LARGE || error == ErrorCode.RECORD_LIST_TOO_LARGE) {
            code = TOO_LARGE;
        } else if (error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
            code = NO_TOPIC_OR_PARTITION;
        } else {
            code = error == ErrorCode.REQUEST_TIMED_OUT ? RETRIABLE : RECORD_REFUSED;
        }
        return new Problem(code, failed.message());
    }

    int code() {
        return code;
    }

    public int status() {
        return code < 1_000 ? code : code / 100;
    }

    public JsonObject toJson() {
        return new JsonObject().put("error_code", code).put("message", getMessage());
    }
}
