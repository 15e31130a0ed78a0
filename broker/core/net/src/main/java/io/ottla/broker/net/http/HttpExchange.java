package io.ottla.broker.net.http;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.ottla.broker.net.http.ResponseSender.Part;
import io.ottla.broker.text.LogText;
import io.ottla.storage.budget.Sender;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A request and its response, as a handler sees them. Used by the request's thread.
 *
 * <p>A response belongs to the port once it is passed on, so its bytes must not change. Only {@link #body}, {@link
 * #bodyPart} and {@link #sendPart} wait for the client. The response to HEAD has no body, whatever the handler passes.
 */
public final class HttpExchange {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);
    private static final byte[] NOTHING = {};

    private final HttpConnection connection;
    private final Executor loop;
    private final HttpRequest request;
    private final Transport.Ends ends;
    private final URI uri;
    private final Optional<RefusalNotes> notes;
    private final HttpHeaders responseHeaders = new DefaultHttpHeaders();

    /** Empty until a handler names a user who has logged in. */
    private String user = "";

    private boolean isInParts;
    private boolean isAnswered;
    private long keptBytes;

    HttpExchange(
            HttpConnection connection,
            Executor loop,
            HttpRequest request,
            Transport.Ends ends,
            Optional<RefusalNotes> notes)
            throws HttpRefusal {
        this.connection = connection;
        this.loop = loop;
        this.request = request;
        this.ends = ends;
        this.notes = notes;
        this.uri = RequestTarget.parse(isProbe() && request.uri().equals("*") ? "/" : request.uri());
    }

    public String method() {
        return request.method().name();
    }

    /** True for OPTIONS, by which a load balancer such as HAProxy asks if the port serves. It needs no login. */
    public boolean isProbe() {
        return method().equals("OPTIONS");
    }

    /**
     * The name by which the client knows the port. A browser always sends it, but a health check may leave it out. Such a
     * request counts as one for {@code localhost}.
     */
    public String host() {
        return request.headers().get("Host", Objects.requireNonNullElse(uri.getRawAuthority(), "localhost"));
    }

    /** The target of the request. Its path begins with one slash. */
    public URI uri() {
        return uri;
    }

    /** Returns the first value of a request's header; null if the request lacks it. */
    public String header(String name) {
        return request.headers().get(name);
    }

    public List<String> headers(String name) {
        return request.headers().getAll(name);
    }

    public InetSocketAddress localAddress() {
        return ends.local();
    }

    public InetSocketAddress remoteAddress() {
        return ends.remote();
    }

    /** Empty on a port without TLS. */
    public Optional<SSLSession> tlsSession() {
        return ends.tls();
    }

    /**
     * Names the client for the port's shares, after its login. Until then, the port goes by its address.
     *
     * @throws HttpRefusal when this sender has its share of the requests that are handled. A response can follow
     */
    public void chargeTo(Sender sender) throws IOException {
        user = sender.origin().equals(ends.remote().getAddress().getHostAddress()) ? "" : sender.origin();
        this.<Void>await(done -> connection.chargeTo(sender, done));
    }

    /** The size of the body by its header; 0 for a body in chunks. */
    public long announcedBytes() {
        return HttpUtil.getContentLength(request, 0L);
    }

    /** Refuses a body that is announced as too large, without waiting for it. */
    public void checkBodySize(int bytesMax) throws HttpRefusal {
        if (announcedBytes() > bytesMax) {
            throw HttpRefusal.bodyBeyond(bytesMax);
        }
    }

    /**
     * Waits for the whole body. Called at most once, before the response. The port discards a body that is not read.
     *
     * @throws HttpRefusal when the body is too large or malformed, or the port lacks memory. A response can follow
     * @throws IOException when the connection is closed, as for a client that is too slow
     */
    public byte[] body(int bytesMax) throws IOException {
        checkBodySize(bytesMax);
        return await(done -> connection.gather(bytesMax, OptionalLong.empty(), done));
    }

    /**
     * Waits for more of the body, in place of {@link #body}, and returns all that has arrived. The calls may alternate
     * with the parts of a response.
     *
     * @param bytesKept the memory that the handler keeps of earlier parts. It counts against the port's limit
     * @return no bytes at the end of the body
     */
    public byte[] bodyPart(long bytesKept) throws IOException {
        return await(done -> connection.gather(Integer.MAX_VALUE, OptionalLong.of(bytesKept), done));
    }

    /** Sets a header of the response. */
    public void setHeader(String name, String value) {
        responseHeaders.set(name, value);
    }

    /**
     * Passes a whole response on. A large one may wait a few seconds for memory.
     *
     * @throws IOException when the connection is closed, or the port has answered that it lacks memory
     */
    public void send(int status, String type, byte[] body) throws IOException {
        setHeader("Content-Type", type);
        sendWhole(status, body);
    }

    public void sendWithoutBody(int status) throws IOException {
        sendWhole(status, NOTHING);
    }

    private void sendWhole(int status, byte[] body) throws IOException {
        responseHeaders.set("Content-Length", body.length);
        pass(head(status), body, true);
    }

    /**
     * Begins a response that ends when the handler returns. Its length is unknown unless a header has been set for it.
     *
     * @param bytesKept the memory that the handler keeps for later parts. It counts against the port's limit
     */
    public void beginParts(int status, String type, byte[] first, long bytesKept) throws IOException {
        setHeader("Content-Type", type);
        boolean hasLength = responseHeaders.contains("Content-Length");
        if (!hasLength && request.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
            setHeader("Connection", "close");
        } else if (!hasLength && !isHead()) {
            setHeader("Transfer-Encoding", "chunked");
        }
        isInParts = true;
        keptBytes = bytesKept;
        pass(head(status), first, false);
    }

    /** Passes on a further part, once the client has read the one before it. */
    public void sendPart(byte[] part) throws IOException {
        pass(null, part, false);
    }

    private boolean isHead() {
        return method().equals("HEAD");
    }

    private HttpResponse head(int status) {
        if (!HttpUtil.isKeepAlive(request)) {
            setHeader("Connection", "close");
        } else if (request.protocolVersion().equals(HttpVersion.HTTP_1_0) && !responseHeaders.contains("Connection")) {
            setHeader("Connection", "keep-alive");
        }
        HttpResponse head = ResponseSender.head(status);
        head.headers().add(responseHeaders);
        return head;
    }

    private void pass(HttpResponse head, byte[] bytes, boolean isLast) throws IOException {
        if (head != null) {
            notes.ifPresent(own -> noteIfRefused(own, head.status().code(), bytes));
        }
        byte[] sent = isHead() ? NOTHING : bytes;
        Part part = new Part(head, sent, Math.max(keptBytes, sent.length), isLast);
        this.<Void>await(taken -> connection.send(part, taken));
        isAnswered = isLast;
    }

    private void noteIfRefused(RefusalNotes own, int status, byte[] body) {
        String userAgent = request.headers().get("User-Agent", "");
        if (own.includes(status, userAgent)) {
            String text = new String(body, 0, Math.min(body.length, LogText.CHARS_MAX), StandardCharsets.UTF_8);
            own.add(ends.remote(), user, userAgent, "status " + status + ", " + text.strip());
        }
    }

    /** Runs a step on the port's loop, and waits for its result. */
    private <T> T await(Consumer<CompletableFuture<T>> step) throws IOException {
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            loop.execute(() -> step.accept(result));
            return result.get();
        } catch (RejectedExecutionException portClosed) {
            throw HttpConnection.closed();
        } catch (ExecutionException e) {
            throw (IOException) e.getCause();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the port closes");
        }
    }

    /** Runs the handler, and ends the response. Without a whole response, the connection is closed. */
    void handleBy(HttpPort.Handler handler) {
        try {
            handler.handle(this);
            if (isInParts) {
                keptBytes = 0;
                pass(null, NOTHING, true);
            }
        } catch (IOException e) {
            LOG.debug("A request of {} has ended early", connection, e);
        } catch (RuntimeException e) {
            LOG.error("A request of {} failed", connection, e);
        } finally {
            end(isAnswered);
        }
    }

    private void end(boolean isWhole) {
        try {
            loop.execute(() -> connection.endHandler(isWhole));
        } catch (RejectedExecutionException portClosed) {
            // The port has closed all its connections.
        }
    }
}
