package io.ottla.broker.peer.client;

import io.ottla.broker.metrics.RequestErrors;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.peer.ResponseReaders;
import io.ottla.broker.security.sasl.BorrowedCertificate;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.SaslClient;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.EncodedMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiMessages;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import io.ottla.wire.message.SaslHandshakeRequest;
import io.ottla.wire.message.SaslHandshakeResponse;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;

/** A connection to a broker's listener, for one request at a time. For use by one thread. */
public final class BrokerConnection implements OpenBroker {
    private static final int CONNECT_TIMEOUT_MS = 3_000;
    private static final int ANSWER_BYTES_MAX = 64 << 20;

    /** Two line ends. With them in the request, a server for HTTP answers at once, and does not wait for more. */
    private static final int CORRELATION_ID = 0x0D0A0D0A;

    /** The letters "HTTP", in place of an answer's size. */
    private static final int HTTP = 0x48545450;

    private final Socket socket;
    private final InputStream in;
    private final Caller caller;
    private final Map<ApiKey, VersionRange> offered = new EnumMap<>(ApiKey.class);
    private int keptBytesMax = Integer.MAX_VALUE;
    private KnownRights rights = KnownRights.UNKNOWN;

    /** Puts TLS around a connected socket, if the listener has it. */
    @FunctionalInterface
    public interface Encryption {
        Socket around(Socket socket) throws IOException;
    }

    /** @param answerBytes counts the bytes that the broker sends */
    private record Caller(String clientId, LongAdder answerBytes) {
        static Caller command() {
            return new Caller(RequestErrors.COMMAND_CLIENT_ID, new LongAdder());
        }
    }

    private BrokerConnection(Socket socket, Caller caller) throws IOException {
        this.socket = socket;
        this.caller = caller;
        this.in = socket.getInputStream();
    }

    /** Connects a command to a broker without TLS and logins. */
    public static BrokerConnection plain(InetSocketAddress address, int answerTimeoutMs) throws IOException {
        return open(address, socket -> socket, Optional.empty(), Caller.command(), answerTimeoutMs);
    }

    /** Connects a command to a broker of any cluster. */
    public static BrokerConnection to(
            InetSocketAddress address, Encryption encryption, Optional<ClientLogin> login, int answerTimeoutMs)
            throws IOException {
        return open(address, encryption, login, Caller.command(), answerTimeoutMs);
    }

    /** Connects to the console's own broker. */
    public static BrokerConnection toHome(ClusterClient.Home home, int answerTimeoutMs) throws IOException {
        try {
            return asVisitor(home, home.address(), home.answerBytes(), answerTimeoutMs);
        } catch (RefusedLoginException e) {
            home.isLoginRefused().set(true);
            throw e;
        }
    }

    /** Connects to another broker. */
    public static BrokerConnection toOther(ClusterClient.Home home, InetSocketAddress address, int answerTimeoutMs)
            throws IOException {
        return asVisitor(home, address, new LongAdder(), answerTimeoutMs);
    }

    private static BrokerConnection asVisitor(
            ClusterClient.Home home, InetSocketAddress address, LongAdder answerBytes, int answerTimeoutMs)
            throws IOException {
        Caller console = new Caller(RequestErrors.CONSOLE_CLIENT_ID, answerBytes);
        BrokerConnection connection =
                open(address, encryption(home, address), Optional.empty(), console, answerTimeoutMs);
        connection.rights = home.rights();
        Optional<ClientLogin> login = home.visitor().flatMap(Visitor::login);
        Optional<SSLSession> certificate = home.visitor().flatMap(Visitor::certificate);
        try {
            if (login.isPresent()) {
                new Login(connection, showsNodeCertificate(home)).run(login.get());
            }
            if (certificate.isPresent()) {
                HandoverField.send(connection, certificate.get());
            }
            return connection;
        } catch (IOException | RuntimeException e) {
            // The connection may still have the rights of this node.
            connection.close();
            throw e;
        }
    }

    @Override
    public KnownRights rights() {
        return rights;
    }

    private static BrokerConnection open(
            InetSocketAddress address,
            Encryption encryption,
            Optional<ClientLogin> login,
            Caller caller,
            int answerTimeoutMs)
            throws IOException {
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(answerTimeoutMs);
            socket.connect(address, CONNECT_TIMEOUT_MS);
            BrokerConnection connection = new BrokerConnection(encryption.around(socket), caller);
            connection.learnVersions();
            if (login.isPresent()) {
                new Login(connection, false).run(login.get());
            }
            return connection;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private static boolean showsNodeCertificate(ClusterClient.Home home) {
        return home.visitor().filter(Visitor::needsNodeCertificate).isPresent();
    }

    private static Encryption encryption(ClusterClient.Home home, InetSocketAddress address) {
        if (home.tls().isEmpty()) {
            return socket -> socket;
        }
        TlsSockets tls = home.tls().get();
        TlsSockets.Shown shown =
                showsNodeCertificate(home) ? TlsSockets.Shown.OWN_CERTIFICATE : TlsSockets.Shown.NOTHING;
        return address.equals(home.address())
                ? socket -> tls.toSelf(socket, shown)
                : socket -> tls.toNode(socket, address.getHostString(), shown);
    }

    /** Asks in version 0, which brokers of all releases know. */
    private void learnVersions() throws IOException {
        var answer = (ApiVersionsResponse) exchange(ApiKey.API_VERSIONS, 0, new ApiVersionsRequest());
        for (ApiVersionsResponse.ApiVersion api : answer.apiKeys()) {
            ApiKey key = ApiKey.find(api.apiKey());
            if (key != null) {
                offered.put(key, VersionRange.of(api.minVersion(), api.maxVersion()));
            }
        }
    }

    /** Checks that the broker still serves this connection. */
    void probe() throws IOException {
        learnVersions();
    }

    @Override
    public VersionRange offered(ApiKey api) {
        return offered.getOrDefault(api, VersionRange.EMPTY);
    }

    @Override
    public Optional<X509Certificate> certificate() {
        try {
            return socket instanceof SSLSocket tls
                            && tls.getSession().getPeerCertificates()[0] instanceof X509Certificate own
                    ? Optional.of(own)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException anonymous) {
            return Optional.empty();
        }
    }

    /** From now on, a larger answer ends in a {@link SkippedAnswerException}. */
    public void skipAnswersAbove(long bytes) {
        keptBytesMax = (int) Math.min(bytes, ANSWER_BYTES_MAX);
    }

    /** Sends one request whose answer ends in a {@link SkippedAnswerException} if it is larger. */
    ApiMessage sendSkippingAbove(long bytes, Call call) throws IOException {
        int before = keptBytesMax;
        skipAnswersAbove(bytes);
        try {
            return send(ANY, call);
        } finally {
            keptBytesMax = before;
        }
    }

    /** Sends each request to this broker, whatever the id. */
    @Override
    public ApiMessage send(int brokerId, Call call) throws IOException {
        VersionRange common = call.api().versions().intersect(offered(call.api()));
        if (common.isEmpty()) {
            throw new MissingApiException(
                    "a broker does not offer " + call.api().apiName());
        }
        return exchange(call.api(), common.highest(), call.request().apply(common.highest()));
    }

    private ApiMessage exchange(ApiKey api, int version, ApiMessage request) throws IOException {
        RequestHeader header = new RequestHeader()
                .requestApiKey(api.id())
                .requestApiVersion((short) version)
                .correlationId(CORRELATION_ID)
                .clientId(caller.clientId());
        EncodedMessage message =
                Encoder.frame(header, HeaderVersions.request(api, version), request, version, ByteBuffer::allocate);
        ByteBuffer frame = message.bytes();
        socket.getOutputStream().write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
        int size = read(Integer.BYTES, api).getInt();
        // Some servers answer a wrong request with a page that has no head.
        if (size == HTTP || size >> 24 == '<') {
            throw new NoBrokerException();
        }
        if (size > keptBytesMax) {
            in.skipNBytes(size);
            throw new SkippedAnswerException(api, size);
        }
        if (size < 0 || size > ANSWER_BYTES_MAX) {
            throw new IOException("a broker's response to " + api.apiName() + " cannot have " + size + " bytes");
        }
        WireReader answer = ResponseReaders.of(read(size, api));
        caller.answerBytes().add(Integer.BYTES + (long) size);
        ResponseHeader.read(answer, HeaderVersions.response(api, version));
        return ApiMessages.readResponse(api.id(), answer, version);
    }

    @Override
    public void waitAtLeast(int answerTimeoutMs) throws IOException {
        if (socket.getSoTimeout() > 0 && socket.getSoTimeout() < answerTimeoutMs) {
            socket.setSoTimeout(answerTimeoutMs);
        }
    }

    private ByteBuffer read(int size, ApiKey api) throws IOException {
        byte[] bytes = new byte[size];
        if (in.readNBytes(bytes, 0, size) < size) {
            throw new EOFException("the connection ended before the response to " + api.apiName());
        }
        return ByteBuffer.wrap(bytes);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // Nothing is left to do for a connection that is given up.
        }
    }

    /** Logs a connection in. Loaded only if the brokers have logins. */
    private record Login(BrokerConnection connection, boolean borrowsCertificate) {
        private static final SecureRandom RANDOM = new SecureRandom();

        /**
         * Sends the requests of a login, and waits for their answers.
         *
         * @throws RefusedLoginException when the broker refuses the login
         */
        void run(ClientLogin login) throws IOException {
            String mechanism = login.mechanism().saslName();
            SaslHandshakeResponse accepted =
                    connection.ask(ANY, new SaslHandshakeRequest().mechanism(mechanism), SaslHandshakeResponse.class);
            if (accepted.errorCode() != ErrorCode.NONE.code()) {
                throw new RefusedLoginException("it has no logins by " + mechanism);
            }
            try {
                SaslClient client = login.client(RANDOM);
                byte[] next = client.begin();
                while (!client.isComplete()) {
                    next = client.answer(send(next));
                }
            } catch (LoginException e) {
                throw new RefusedLoginException(e.getMessage());
            }
        }

        private byte[] send(byte[] message) throws IOException {
            var request = new SaslAuthenticateRequest().authBytes(ByteBuffer.wrap(message));
            if (borrowsCertificate) {
                BorrowedCertificate.mark(request);
            }
            SaslAuthenticateResponse answer = connection.ask(ANY, request, SaslAuthenticateResponse.class);
            if (answer.errorCode() != ErrorCode.NONE.code()) {
                throw new RefusedLoginException("it refuses the login: " + answer.errorMessage());
            }
            byte[] bytes = new byte[answer.authBytes().remaining()];
            answer.authBytes().duplicate().get(bytes);
            return bytes;
        }
    }
}
