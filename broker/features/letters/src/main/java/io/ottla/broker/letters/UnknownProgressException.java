package io.ottla.broker.letters;

import io.ottla.broker.peer.client.LastingException;

/** Letters may have been replayed before an undelete, and that progress cannot be found. A replay would send them again. */
final class UnknownProgressException extends LastingException {
    private static final long serialVersionUID = 1L;

    UnknownProgressException(String message) {
        super(message);
    }
}
