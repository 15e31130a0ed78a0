package io.ottla.broker.console.oidc;

import java.net.URI;

/** For tests: the part of a single sign-on that happens at the provider. */
public interface LoginPage {
    /** Logs a user in at the provider's page, and returns the query of the callback. */
    String logIn(URI providerPage, String user) throws Exception;
}
