package io.ottla.broker.api.web.secure;

import io.ottla.broker.api.web.Answers;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Visitor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** The logins of one listener, as an HTTP port takes them. Thread-safe. */
public interface ListenerLogins {
    boolean takesPasswords();

    boolean takesTokens();

    /** True if certificates name the users. The listener then has neither passwords nor tokens. */
    boolean takesCertificates();

    /** True if a client that shows no login gets in, as {@code ANONYMOUS}. */
    default boolean admitsAnonymous() {
        return false;
    }

    /**
     * Finds the user, as the listener would. May wait for the issuer of tokens or for a plug-in, and delays a refusal.
     *
     * @param from the address of the HTTP client, for the log
     * @throws RefusedLoginException if the listener refuses the proof. The user may read the message
     * @throws IOException if the proof cannot be checked at the moment
     */
    Visitor check(Proof proof, InetSocketAddress from) throws IOException;

    /** Returns what the cluster stores to check this proof. When that changes, an earlier check no longer counts. */
    default List<?> storedFor(Proof proof) {
        return List.of();
    }

    /** Returns empty if the request has nothing that could name its user. */
    default Optional<Proof> proofOf(HttpExchange exchange) {
        return takesCertificates()
                ? exchange.tlsSession().map(Proof.Certificate::new)
                : Proof.inHeader(exchange.header("Authorization"));
    }

    /** What a user has to send, such as {@code a bearer token}. */
    default String wanted() {
        if (takesCertificates()) {
            return "a client certificate";
        }
        String password = "the name and password of a user of the brokers";
        return takesTokens() ? (takesPasswords() ? password + ", or " : "") + "a bearer token" : password;
    }

    /** Adds the challenge to a response with status 401. A browser asks its user for a password only if that can help. */
    default void askForLogin(HttpExchange exchange) {
        boolean hasSentToken = proofOf(exchange).orElse(null) instanceof Proof.Token;
        if (takesTokens() && (hasSentToken || !takesPasswords())) {
            exchange.setHeader(
                    "WWW-Authenticate", "Bearer realm=\"Ottla\"" + (hasSentToken ? ", error=\"invalid_token\"" : ""));
        } else if (takesPasswords()) {
            Answers.askForLogin(exchange);
        }
    }
}
