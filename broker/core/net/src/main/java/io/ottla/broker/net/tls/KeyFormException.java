package io.ottla.broker.net.tls;

import java.security.GeneralSecurityException;

/** A private key may be sound, but has a form that Java cannot read. OpenSSL can convert it. */
final class KeyFormException extends GeneralSecurityException {
    private static final long serialVersionUID = 1L;

    private final String options;

    /** @param options for {@code openssl pkey}, each with a blank before it */
    KeyFormException(String message, String options) {
        super(message);
        this.options = options;
    }

    /**
     * The message, with a command whose result can take the file's place.
     *
     * @param location the file with the key and its certificates; empty if the key has a setting of its own
     */
    String withAdvice(String location) {
        String advice = getMessage() + "; convert it by: openssl pkey" + options;
        String file = "'" + location.replace("'", "'\\''") + "'";
        return location.isEmpty()
                ? advice + " -in old.key -out new.key"
                : advice + " -in " + file + " -out new.pem && sed -n '/BEGIN CERT/,/END CERT/p' " + file
                        + " >> new.pem";
    }
}
