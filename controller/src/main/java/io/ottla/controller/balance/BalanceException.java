package io.ottla.controller.balance;

/** Replicas cannot be moved as asked. The message is for the user. */
public final class BalanceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public BalanceException(String message) {
        super(message);
    }
}
