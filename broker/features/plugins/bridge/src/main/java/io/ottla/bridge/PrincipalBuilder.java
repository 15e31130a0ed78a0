package io.ottla.bridge;

import java.io.Closeable;
import java.net.InetAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import javax.security.sasl.SaslServer;

/** The principal builder of one connection. Call it through {@link PluginThreads}. */
public interface PrincipalBuilder extends Closeable {
    /** @param login empty on a listener without logins */
    Identity build(InetAddress client, Optional<SSLSession> tls, Optional<SaslServer> login);

    byte[] serialize(Identity identity);

    Identity deserialize(byte[] bytes);
}
