package io.ottla.broker.security.kerberos;

import io.ottla.broker.text.LogText;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import javax.security.auth.login.LoginException;
import org.ietf.jgss.GSSException;

/** This node did not get a ticket. The message is safe to log. */
public final class KerberosFailure extends Exception {
    private static final long serialVersionUID = 1L;

    KerberosFailure(String what, String why) {
        super(what + ": " + why, null, false, false);
    }

    KerberosFailure(String what, Throwable cause) {
        this(what, reason(cause));
    }

    /** Returns the JDK's reason for a failure. The outermost exceptions only say that something failed. */
    public static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof GSSException || cause instanceof LoginException)) {
            cause = cause.getCause();
        }
        String message = cause.getMessage();
        if (cause instanceof GSSException known) {
            String detail = known.getMinorString();
            message = detail == null || detail.isEmpty() ? known.getMajorString() : detail;
        }
        return (isAway(cause) ? "the Kerberos server does not respond: " : "")
                + LogText.printable(String.valueOf(message));
    }

    private static boolean isAway(Throwable failure) {
        return failure != null
                && (failure instanceof SocketException
                        || failure instanceof SocketTimeoutException
                        || isAway(failure.getCause()));
    }
}
