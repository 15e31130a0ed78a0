package io.ottla.broker.plugins;

import io.ottla.bridge.Identity;
import io.ottla.bridge.PluginException;
import io.ottla.bridge.PluginThreads;
import io.ottla.bridge.PrincipalBuilder;
import io.ottla.broker.net.Attachments;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.UndecidedException;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.security.sasl.BorrowedCertificate;
import io.ottla.wire.api.ErrorCode;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLSession;

/**
 * Names the clients of one listener by its principal builder. As in Kafka, each connection has a builder of its own,
 * which is asked at each request.
 */
public record BuiltPrincipals(Callable<PrincipalBuilder> builders, PluginThreads threads, boolean hasLogins) {
    Principal of(ConnectionInfo connection, Session session) {
        if (hasLogins && session.login().isEmpty()) {
            // Only ApiVersions comes before the login.
            return session.principal();
        }
        InetAddress client = connection.remote().getAddress();
        Object subject = List.of(session.principal(), client);
        Attachments kept = connection.attachments();
        if (kept.find(BorrowedCertificate.class).isPresent()) {
            throw new UndecidedException(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    "a console shows its node's certificate for a user, and this listener has a principal builder");
        }
        PrincipalBuilder builder = kept.get(PrincipalBuilder.class, () -> {
            PrincipalBuilder made = call(subject, builders);
            kept.whenClosed(() -> Thread.startVirtualThread(() -> threads.close(made)));
            return made;
        });
        Optional<SSLSession> tls = kept.find(SSLSession.class);
        return principal(builder, call(subject, () -> builder.build(client, tls, session.login())));
    }

    static Identity identityOf(Principal principal) {
        return principal
                .origin()
                .map(origin -> ((Built) origin).identity())
                .orElseGet(
                        () -> new Identity(principal.type(), principal.name(), principal.byToken(), Optional.empty()));
    }

    private Principal principal(PrincipalBuilder builder, Identity identity) {
        return new Principal(
                identity.type(), identity.name(), identity.byToken(), Optional.of(new Built(this, builder, identity)));
    }

    private <T> T call(Object subject, Callable<T> work) {
        try {
            return threads.call(subject, work);
        } catch (PluginException e) {
            throw new UndecidedException(e.error(), e.getMessage());
        }
    }

    private record Built(BuiltPrincipals listener, PrincipalBuilder builder, Identity identity)
            implements Principal.Origin {
        @Override
        public ByteBuffer write() {
            return listener.call(identity.name(), () -> ByteBuffer.wrap(builder.serialize(identity)));
        }

        @Override
        public Optional<Principal> read(ByteBuffer bytes) {
            byte[] copy = new byte[bytes.remaining()];
            bytes.duplicate().get(copy);
            try {
                return Optional.of(listener.principal(
                        builder, listener.call(Arrays.hashCode(copy), () -> builder.deserialize(copy))));
            } catch (UndecidedException e) {
                return Optional.empty();
            }
        }
    }
}
