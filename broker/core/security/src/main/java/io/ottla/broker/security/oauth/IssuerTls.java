package io.ottla.broker.security.oauth;

import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.security.cert.CertPathBuilderException;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** The TLS of this node's connections to an issuer of tokens. Any thread may use it. */
@FunctionalInterface
public interface IssuerTls {
    /** Trusts the authorities that Java trusts. */
    IssuerTls OF_JAVA = HttpsURLConnection::getDefaultSSLSocketFactory;

    /** Returns the sockets for one request. May read key stores and trust stores, so renewed files count at once. */
    SSLSocketFactory sockets() throws IOException;

    /** Prepares a request to an address, which need not use TLS. */
    default URLConnection open(URI address) throws IOException {
        URLConnection connection = address.toURL().openConnection();
        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(sockets());
        }
        return connection;
    }

    /** Says what to do if a request has failed since the issuer is not trusted. Empty for other failures. */
    static Optional<String> distrust(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathBuilderException) {
                return Optional.of(
                        "its certificate is from an authority that this node does not trust; name a trust store"
                                + " with it in the option ssl.truststore.location of OAuthBearerLoginModule");
            }
        }
        return Optional.empty();
    }

    /** Makes the TLS that the options {@code ssl.*} of a login module describe. */
    @FunctionalInterface
    interface Reader {
        /** @throws IOException when an option or its file is wrong. The message shows no secret */
        IssuerTls read(Map<String, String> options) throws IOException;
    }
}
