package io.ottla.broker.net;

import io.ottla.broker.net.ConnectionMemory.Part;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.refusal.Cause;
import io.ottla.storage.budget.HeapBytes;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** Tells {@link ConnectionMemory} what one connection keeps. Any thread may call the methods. */
final class KeptHeap implements ConnectionMemory.Keeper {
    /** The objects of an idle connection. */
    private static final int SOCKET_BYTES = 3 << 10;

    /** The engine and the session. BoringSSL needs half of this, since it keeps the rest outside the heap. */
    private static final int TLS_BYTES = 4 << 10;

    /** A parsed certificate takes so many times its encoded size. */
    private static final int CERTIFICATE_FACTOR = 5;

    /** The sender and the count of traffic may each have a copy of a name. */
    private static final int COPIES = 2;

    private final Connection connection;
    private final ConnectionMemory.Account account;
    private volatile Principal principal = Principal.ANONYMOUS;

    /** @param connection has its {@link ConnectionSender} and its loop already */
    KeptHeap(Connection connection, ConnectionMemory memory) {
        this.connection = connection;
        this.account = memory.open(this);
    }

    /** Called once the connection is set up. */
    void noteSocket(boolean hasTls) {
        account.set(Part.SOCKET, SOCKET_BYTES + (hasTls ? TLS_BYTES : 0));
    }

    void noteCertificates(SSLSession session) {
        long bytes = 0;
        try {
            for (Certificate certificate : session.getPeerCertificates()) {
                bytes += certificate.getEncoded().length;
            }
        } catch (SSLPeerUnverifiedException | CertificateEncodingException none) {
            return;
        }
        account.set(Part.CERTIFICATES, CERTIFICATE_FACTOR * bytes);
    }

    void noteLogin(long bytes) {
        account.set(Part.LOGIN, bytes);
    }

    void notePrincipal(Principal now) {
        principal = now;
        account.set(Part.PRINCIPAL, COPIES * HeapBytes.of(now.name()));
        account.setGroups(now.groups());
    }

    void noteClientId(String clientId) {
        account.set(Part.CLIENT_ID, COPIES * HeapBytes.of(clientId));
    }

    /** @param bytes negative when the request has ended */
    void noteRequest(long bytes) {
        account.add(bytes);
    }

    void end() {
        account.close();
    }

    @Override
    public String origin() {
        return connection.info().senderOf(principal, "").origin();
    }

    @Override
    public boolean isOwn() {
        return OwnCallers.include(connection.senders().latestClientId());
    }

    @Override
    public void closeFor(String why) {
        connection.loop().execute(() -> {
            connection.refuse(Cause.CONNECTIONS_TOO_LARGE, why);
            connection.close(CloseWhen.NOW);
        });
    }
}
