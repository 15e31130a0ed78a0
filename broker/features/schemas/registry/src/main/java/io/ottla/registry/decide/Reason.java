package io.ottla.registry.decide;

/** The errors of the API. The first three digits of a code are its HTTP status. */
public enum Reason {
    BAD_REQUEST(400),
    NOT_LOGGED_IN(401),
    NO_ROUTE(404),
    WRONG_METHOD(405),
    INCOMPATIBLE(409),
    WRONG_MEDIA_TYPE(415),
    WRONG_HOST(421),
    BUSY(503),
    FORBIDDEN(40301),
    NO_SUBJECT(40401),
    NO_VERSION(40402),
    NO_SCHEMA(40403),
    SUBJECT_IS_DELETED(40404),
    SUBJECT_IS_LIVE(40405),
    VERSION_IS_DELETED(40406),
    VERSION_IS_LIVE(40407),
    NO_CONFIG(40408),
    NO_MODE(40409),
    INVALID_SCHEMA(42201),
    INVALID_VERSION(42202),
    INVALID_CONFIG(42203),
    INVALID_MODE(42204),
    NOT_PERMITTED(42205),
    IS_REFERENCED(42206),
    OTHER_ID(42207),
    INVALID_SUBJECT(42208),
    TOO_LARGE(42209),
    STORE_FAILS(50001),
    TIMEOUT(50002);

    private final int code;

    Reason(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    public int status() {
        return code < 1_000 ? code : code / 100;
    }
}
