package io.ottla.broker.net;

import java.net.BindException;
import java.net.InetSocketAddress;

/** Explains why a listener could not be opened, and what to do. */
public final class BindFailure {
    private static final int FIRST_PORT_FOR_ALL = 1024;

    private static final String OF_LISTENERS = "--listen HOST:PORT or the key listeners";

    private BindFailure() {}

    static String reason(InetSocketAddress wanted, Throwable cause) {
        if (wanted.isUnresolved()) {
            return "there is no host named " + wanted.getHostString() + "; check the name, or listen at localhost";
        }
        String told = cause.getMessage();
        if (!(cause instanceof BindException) || told == null) {
            return reason(cause, OF_LISTENERS);
        }
        if (told.contains("assign")) {
            return "this machine has no such address; choose one that it has, or leave out the host to use all";
        }
        if (told.contains("ermission") && wanted.getPort() < FIRST_PORT_FOR_ALL) {
            return "ports below " + FIRST_PORT_FOR_ALL + " are for root; choose another port";
        }
        return reason(cause, OF_LISTENERS);
    }

    /**
     * Gives only the advice that holds for HTTP listeners too, whose addresses have other defaults.
     *
     * @param setting the option or the key that chooses the port
     */
    public static String reason(Throwable cause, String setting) {
        String told = cause.getMessage();
        if (told == null) {
            return "the kernel gave no reason";
        }
        return cause instanceof BindException && told.contains("in use")
                ? "another program has the port (is Ottla already running?); stop it, or choose another port with "
                        + setting
                : told;
    }
}
