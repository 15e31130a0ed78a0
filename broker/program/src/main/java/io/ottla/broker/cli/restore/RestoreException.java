package io.ottla.broker.cli.restore;

/** The reason why one topic or group cannot be restored, or why the cluster refuses all. The message is for the user. */
final class RestoreException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    RestoreException(String message) {
        super(message);
    }
}
