package io.ottla.bridge;

import io.ottla.controller.decide.Policy;
import io.ottla.wire.api.ErrorCode;
import java.io.Closeable;
import java.net.PasswordAuthentication;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.security.sasl.SaslServer;

/**
 * Makes and configures plug-ins. The methods here and in the nested types run foreign code, so call them through {@link
 * PluginThreads}. The parameter {@code given} is the node's settings, including the keys that Ottla does not know.
 */
public interface Bridge {
    /** Asks a config provider for the keys of each path, and closes it. Returns the values by path and key. */
    Map<String, Map<String, String>> provide(
            String className, Map<String, String> parameters, Map<String, Set<String>> keys) throws Exception;

    Policies policies(Map<String, String> given) throws Exception;

    HostedAuthorizer authorizer(Map<String, String> given) throws Exception;

    Mechanism mechanism(Map<String, String> given, String listener, String mechanism) throws Exception;

    NodeLogin login(Map<String, String> given, String listener, String mechanism) throws Exception;

    /** Returns the maker of a listener's principal builders. Each connection gets a builder of its own. */
    Callable<PrincipalBuilder> builders(Map<String, String> given, String listener);

    /** The error by which Kafka reports this exception to a client. */
    ErrorCode errorOf(Throwable thrown);

    /** The policies for topics and for configurations, as one. */
    interface Policies extends Policy, Closeable {}

    /** A SASL mechanism of one listener. */
    interface Mechanism extends Closeable {
        SaslServer begin() throws Exception;

        /** The text for a client whose login has ended with this exception; empty if the plug-in is at fault. */
        Optional<String> refusal(Exception thrown);
    }

    /** The source of this node's credentials for other nodes. */
    interface NodeLogin extends Closeable {
        /** The first message of OAUTHBEARER, with the present token. */
        byte[] tokenMessage() throws Exception;

        /** The name and password for PLAIN and SCRAM. */
        PasswordAuthentication password() throws Exception;
    }
}
