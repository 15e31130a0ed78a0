package io.ottla.broker.security.oauth;

import java.io.IOException;
import java.net.http.HttpClient;
import java.util.Map;

/** The TLS of this node's connections to an issuer of tokens. Any thread may use it. */
@FunctionalInterface
public interface IssuerTls {
    /** Trusts the authorities that Java trusts. */
    IssuerTls OF_JAVA = _ -> {};

    /** Sets up the client for one request. May read key stores and trust stores, so renewed files count at once. */
    void applyTo(HttpClient.Builder client) throws IOException;

    /** Makes the TLS that the options {@code ssl.*} of a login module describe. */
    @FunctionalInterface
    interface Reader {
        /** @throws IOException when an option or its file is wrong. The message shows no secret */
        IssuerTls read(Map<String, String> options) throws IOException;
    }
}
