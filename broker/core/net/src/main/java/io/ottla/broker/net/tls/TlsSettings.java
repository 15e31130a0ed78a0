package io.ottla.broker.net.tls;

import io.ottla.controller.configdef.Secret;
import java.util.List;

/**
 * The {@code ssl.*} settings that hold for one listener name. Immutable.
 *
 * @param listener the listener's name in upper case, for messages
 * @param keys this node's private key, with its certificates
 * @param trusted the certificates of the authorities that this node trusts; Java's own if the store is not set
 * @param clientAuth whether clients must have a certificate
 * @param principalRules how a user's name is made from the name in a certificate
 * @param endpointIdentification {@code https} if the certificate of another node must have the node's host name; empty
 *     to check no names
 * @param ownCertificate the rules for the certificate of this node
 */
public record TlsSettings(
        String listener,
        Store keys,
        Store trusted,
        Algorithms algorithms,
        ClientAuth clientAuth,
        PrincipalRules principalRules,
        String endpointIdentification,
        OwnCertificate ownCertificate) {

    /** True if these settings may refuse a client that the other settings accept. */
    public boolean mayRefuseClientsOf(TlsSettings other) {
        return (clientAuth == ClientAuth.REQUIRED && other.clientAuth != ClientAuth.REQUIRED)
                || (clientAuth != ClientAuth.NONE
                        && other.clientAuth != ClientAuth.NONE
                        && !trusted.equals(other.trusted));
    }

    /**
     * A key store or trust store: either a file or text in the settings.
     *
     * @param prefix how the names of its settings begin, such as {@code ssl.keystore.}; for messages
     * @param type PKCS12, JKS or PEM
     * @param location the file; empty if there is none
     * @param password the password of the whole store
     * @param keyPassword the password of the private key. If it is not set, the store's password is used
     * @param key the private key as PEM text
     * @param certificates the certificates as PEM text
     */
    public record Store(
            String prefix,
            String type,
            String location,
            Secret password,
            Secret keyPassword,
            Secret key,
            Secret certificates) {
        boolean isPem() {
            return type.equalsIgnoreCase("PEM");
        }

        public boolean isSet() {
            return !location.isEmpty() || key.isSet() || certificates.isSet();
        }
    }

    /**
     * The algorithms of a connection. They have Java's names.
     *
     * @param cipherSuites empty for those that Java prefers
     * @param provider the security provider; empty for the first that has the protocol
     * @param secureRandom empty for Java's default
     */
    public record Algorithms(
            String protocol,
            List<String> enabledProtocols,
            List<String> cipherSuites,
            String keyManager,
            String trustManager,
            String provider,
            String secureRandom) {}

    /**
     * The rules for the certificate of this node.
     *
     * @param mayChangeName whether a running node may get a certificate with another name
     * @param mayLoseHosts whether a running node may get a certificate that lacks a host name of the present one
     */
    public record OwnCertificate(Use use, boolean mayChangeName, boolean mayLoseHosts) {
        /** The rules for a node that is alone so far. */
        public OwnCertificate(boolean isForNodes, boolean mayChangeName, boolean mayLoseHosts) {
            this(isForNodes ? Use.FOR_LATER_NODES : Use.FOR_CLIENTS, mayChangeName, mayLoseHosts);
        }

        /** True if other nodes may get to see the certificate. */
        public boolean isForNodes() {
            return use != Use.FOR_CLIENTS;
        }
    }

    /** The connections that have the settings of a listener. */
    public enum Use {
        /** Only clients connect to the listener. */
        FOR_CLIENTS,
        /** Other nodes connect to the listener, and this node to theirs. */
        BETWEEN_NODES,
        /** The listener is for other nodes, but the settings name none. */
        FOR_LATER_NODES,
        /** This node has no such listener, and only connects to that of the controllers. */
        TO_CONTROLLERS
    }

    public enum ClientAuth {
        NONE,
        REQUESTED,
        REQUIRED
    }
}
