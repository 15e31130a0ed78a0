package io.ottla.bridge.kafka;

import io.ottla.bridge.Identity;
import io.ottla.bridge.PrincipalBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;

/** Asks a {@link KafkaPrincipalBuilder}. */
final class KafkaPrincipals implements PrincipalBuilder {
    private final KafkaPrincipalBuilder builder;
    private final KafkaPrincipalSerde serde;
    private final String listener;

    KafkaPrincipals(ListenerConfigs configs, String listener) throws ReflectiveOperationException {
        Class<?> type = (Class<?>) configs.values().get("principal.builder.class");
        this.builder = Instances.configured(type, KafkaPrincipalBuilder.class, configs.values());
        // In older clients, which an embedded broker may find, only this interface has the methods.
        this.serde = builder;
        this.listener = listener;
    }

    @Override
    public Identity build(InetAddress client, Optional<SSLSession> tls, Optional<SaslServer> login) {
        if (login.isEmpty()) {
            return KafkaTypes.identity(builder.build(
                    tls.isPresent()
                            ? new SslAuthenticationContext(tls.get(), client, listener)
                            : new PlaintextAuthenticationContext(client, listener)));
        }
        SaslServer server = login.get();
        SecurityProtocol protocol = tls.isPresent() ? SecurityProtocol.SASL_SSL : SecurityProtocol.SASL_PLAINTEXT;
        KafkaPrincipal principal =
                builder.build(new SaslAuthenticationContext(server, protocol, client, listener, tls));
        if (server.getMechanismName().startsWith("SCRAM")
                && Boolean.parseBoolean((String) server.getNegotiatedProperty("tokenauth"))) {
            principal.tokenAuthenticated(true);
        }
        return KafkaTypes.identity(principal);
    }

    @Override
    public byte[] serialize(Identity identity) {
        return serde.serialize(KafkaTypes.principal(identity));
    }

    @Override
    public Identity deserialize(byte[] bytes) {
        return KafkaTypes.identity(serde.deserialize(bytes));
    }

    @Override
    public void close() throws IOException {
        if (builder instanceof Closeable closeable) {
            closeable.close();
        }
    }
}
