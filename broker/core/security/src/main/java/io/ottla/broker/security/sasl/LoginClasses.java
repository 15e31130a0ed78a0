package io.ottla.broker.security.sasl;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The classes that the settings name for one listener's logins and principals, where Ottla has to load them. */
public record LoginClasses(String listener, Map<String, String> given) {
    public static final String BUILDER = "principal.builder.class";

    private static final String SERVER_HANDLER = "sasl.server.callback.handler.class";
    private static final String LOGIN_HANDLER = "sasl.login.callback.handler.class";
    private static final String CLIENT_HANDLER = "sasl.client.callback.handler.class";

    /** These keys count only with the prefix of a listener and a mechanism. */
    public static final List<String> OF_MECHANISM = List.of(SERVER_HANDLER, LOGIN_HANDLER, "sasl.login.class");

    private static final String KAFKA = "org.apache.kafka.common.security.";

    /** The classes that Kafka uses if none is named. */
    private static final List<String> DEFAULTS = List.of(
            KAFKA + "plain.internals.PlainServerCallbackHandler",
            KAFKA + "scram.internals.ScramServerCallbackHandler",
            KAFKA + "authenticator.SaslServerCallbackHandler",
            KAFKA + "authenticator.SaslClientCallbackHandler",
            KAFKA + "authenticator.DefaultKafkaPrincipalBuilder",
            KAFKA + "authenticator.DefaultLogin",
            KAFKA + "kerberos.KerberosLogin",
            KAFKA + "oauthbearer.internals.OAuthBearerSaslClientCallbackHandler",
            KAFKA + "oauthbearer.internals.OAuthBearerRefreshingLogin");

    private String prefix() {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    }

    private String keyOf(SaslMechanism mechanism, String name) {
        return prefix() + mechanism.keyName() + "." + name;
    }

    private Optional<String> foreignKeyOf(String name) {
        String key = given.containsKey(prefix() + name) ? prefix() + name : name;
        return isForeign(key) ? Optional.of(key) : Optional.empty();
    }

    /** False if the key is not set, or names one of Kafka's classes whose work Ottla does itself. */
    boolean isForeign(String key) {
        String name = given.getOrDefault(key, "").strip();
        return !(name.isEmpty()
                || DEFAULTS.contains(name)
                || (key.equals(keyOf(SaslMechanism.OAUTHBEARER, SERVER_HANDLER)) && OauthSettingsReader.isKnown(name))
                || (key.endsWith(LOGIN_HANDLER) && OwnOauthSettingsReader.isKnown(name)));
    }

    /** The key that names the listener's principal builder. */
    public Optional<String> builder() {
        return foreignKeyOf(BUILDER);
    }

    /** The keys that name plug-ins for a mechanism. Kerberos takes none. */
    public List<String> of(SaslMechanism mechanism) {
        return mechanism == SaslMechanism.GSSAPI
                ? List.of()
                : Stream.concat(
                                OF_MECHANISM.stream()
                                        .map(name -> keyOf(mechanism, name))
                                        .filter(this::isForeign),
                                foreignKeyOf(CLIENT_HANDLER).stream())
                        .toList();
    }

    /**
     * The key of the plug-in that needs Kafka's own server of a mechanism. Principal builders read tokens and other
     * details from that server.
     */
    public Optional<String> server(SaslMechanism mechanism) {
        boolean hasDetails = mechanism == SaslMechanism.PLAIN || mechanism == SaslMechanism.OAUTHBEARER;
        return Optional.of(keyOf(mechanism, SERVER_HANDLER))
                .filter(of(mechanism)::contains)
                .or(() -> hasDetails ? builder() : Optional.empty());
    }

    /** Leaves out the settings, which have passwords. */
    @Override
    public String toString() {
        return listener;
    }
}
