package io.ottla.registry.parse;

/** Ends a parse that needs more heap than it may take. */
final class NoRoomException extends RuntimeException {
    NoRoomException() {
        super(null, null, false, false);
    }
}
