package io.ottla.broker.config;

import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.controller.access.AccessKeys;
import java.util.Map;

/**
 * Refuses settings that are each valid, but together let in more clients than they seem to. Each message names the
 * setting by which an operator can ask for just that.
 */
public final class OpenDoors {
    /** Whether such settings of Kafka stop the start. Kafka starts with them. */
    static final String KEY = "ottla.security.checks.enable";

    /** The container image sets this variable. Only a published port leads from other machines to a container. */
    private static final String IN_CONTAINER = "OTTLA_IN_CONTAINER";

    private static final String AUTHORIZER = "authorizer.class.name";

    private OpenDoors() {}

    /** Without a trust store, each public authority could issue the certificate of a client. */
    static void checkTrust(TlsSettings tls, Map<String, String> given) {
        if (tls.clientAuth() != TlsSettings.ClientAuth.NONE
                && !tls.trusted().isSet()
                && OttlaKeys.flag(given, KEY, false)) {
            throw new SettingsException(
                    "listener " + tls.listener() + " asks clients for certificates, and would accept"
                            + " those of all public authorities: set ssl.truststore.location to a file with your own authority,"
                            + " or to Java's lib/security/cacerts if you mean the public ones");
        }
    }

    /** Refuses the keys of an authorizer that is missing, if the node tells its users apart. */
    static void checkAuthorizer(Map<String, String> given, ListenerReader listeners) {
        String withoutAcl =
                given.getOrDefault("allow.everyone.if.no.acl.found", "").strip();
        boolean expectsLimits = withoutAcl.equalsIgnoreCase("false")
                || (withoutAcl.isEmpty()
                        && !given.getOrDefault("super.users", "").isBlank());
        if (isOpenUnasked(given)
                && expectsLimits
                && listeners.inUse().entrySet().stream()
                        .anyMatch(each -> namesUsers(each.getKey(), each.getValue(), given))) {
            String key = withoutAcl.isEmpty() ? "super.users" : "allow.everyone.if.no.acl.found";
            throw SettingsException.about(
                    key,
                    key + " has no effect without an authorizer, so each user may do everything: set " + AUTHORIZER
                            + "=" + AccessKeys.STANDARD + ", or to the empty value if you want no ACLs");
        }
    }

    /** True if a node lets each client do everything, although its settings do not ask for that by an empty authorizer. */
    public static boolean isOpenUnasked(Map<String, String> given) {
        return OttlaKeys.flag(given, KEY, false) && !given.containsKey(AUTHORIZER);
    }

    /** True in a container of Ottla's image. */
    public static boolean isInImage() {
        return "true".equals(System.getenv(IN_CONTAINER));
    }

    private static boolean namesUsers(String listener, SecurityProtocol protocol, Map<String, String> given) {
        return protocol.authenticated()
                || (protocol.encrypted()
                        && TlsReader.read(listener, protocol, given).clientAuth() != TlsSettings.ClientAuth.NONE);
    }
}
