package io.ottla.bridge;

import io.ottla.wire.api.ErrorCode;

/** A plug-in is missing, has thrown an exception, or has not answered in time. The message names it. */
public final class PluginException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PluginException(String message, Throwable cause) {
        super(message, cause, false, false);
    }

    /** The error for the request that needed the plug-in. */
    public ErrorCode error() {
        return getCause() == null
                ? ErrorCode.UNKNOWN_SERVER_ERROR
                : PluginLoader.bridge().errorOf(getCause());
    }
}
