package io.ottla.broker.observe.status;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;

/**
 * The way in which a broker has failed to answer. It tells a stopped broker from one that is frozen or cut off.
 *
 * @param text completes "At this address, ..."
 */
public record Silence(Type type, String text) {
    public enum Type {
        NO_PROCESS,
        TIMEOUT,
        OTHER
    }

    public static Silence of(Exception failure) {
        if (failure instanceof ConnectException) {
            return new Silence(Type.NO_PROCESS, "no process accepts connections");
        }
        if (failure instanceof SocketTimeoutException) {
            return new Silence(Type.TIMEOUT, "no answer comes in time");
        }
        return new Silence(
                Type.OTHER,
                failure instanceof EOFException
                        ? "it closes connections, as it does while it stops or a disk hangs"
                        : "the connection fails (" + failure.getMessage() + ")");
    }
}
