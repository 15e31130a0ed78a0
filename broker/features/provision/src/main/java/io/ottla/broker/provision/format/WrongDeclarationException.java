package io.ottla.broker.provision.format;

/** A declaration cannot be read. The message has its place and the reason, in one line and without secrets. */
public final class WrongDeclarationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public WrongDeclarationException(String place, String reason) {
        super(place + ": " + reason, null, false, false);
    }
}
