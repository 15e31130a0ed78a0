package io.ottla.broker.status;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * The way in which a broker has failed to answer at its advertised address. It tells a stopped broker from one that is
 * frozen or cut off.
 *
 * @param text completes "At this address, ..."
 * @param answersAt another address, at which the broker has answered
 */
public record Silence(Type type, String text, Optional<String> answersAt) {
    public enum Type {
        NO_PROCESS,
        TIMEOUT,
        /** Another broker answers, of this cluster or of another. */
        STRANGER,
        OTHER
    }

    private Silence(Type type, String text) {
        this(type, text, Optional.empty());
    }

    public static Silence of(Exception failure) {
        return switch (failure) {
            case ConnectException refused -> new Silence(Type.NO_PROCESS, "no process accepts connections");
            case SocketTimeoutException late -> new Silence(Type.TIMEOUT, "no response comes in time");
            case UnknownHostException unknown -> new Silence(Type.OTHER, "the host is unknown");
            case EOFException closed ->
                new Silence(Type.OTHER, "it closes connections, as it does while it stops or a disk hangs");
            default -> new Silence(Type.OTHER, "the connection fails (" + failure.getMessage() + ")");
        };
    }

    /** @param stranger such as "broker 2" */
    public static Silence ofStranger(String stranger) {
        return new Silence(Type.STRANGER, stranger + " responds");
    }

    public Silence butAnswersAt(String address) {
        return new Silence(type, text, Optional.of(address));
    }
}
