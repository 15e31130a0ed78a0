package io.ottla.broker.net.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;

/**
 * Gives one part of a response at a time to the socket, in pieces. So a client that does not read makes the port keep
 * only one encrypted piece beside the part, and each piece that leaves shows progress. Used by the port's loop.
 */
final class ResponseSender {
    /** Fits into one record of TLS. */
    private static final int PIECE_BYTES = 16_000;

    private final ChannelHandlerContext context;
    private final Runnable progress;

    /** The part that is being sent; null if there is none. */
    private Part part;

    /**
     * Bytes of a response.
     *
     * @param head null if an earlier part had it
     * @param heldBytes the memory that the response holds while this part is sent
     */
    record Part(HttpResponse head, byte[] bytes, long heldBytes, boolean isLast) {}

    /** @param progress called whenever the socket has taken a piece */
    ResponseSender(ChannelHandlerContext context, Runnable progress) {
        this.context = context;
        this.progress = progress;
    }

    @SuppressWarnings("JavaUtilDate") // Netty's formatter takes nothing else.
    static HttpResponse head(int status) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        head.headers().set("Date", DateFormatter.format(Date.from(Instant.now())));
        return head;
    }

    /** A response of the port itself, after which it closes the connection. */
    static FullHttpResponse refusal(HttpRefusal why) {
        byte[] text = (why.getMessage() + "\n").getBytes(StandardCharsets.UTF_8);
        HttpResponse head = head(why.status());
        FullHttpResponse response =
                new DefaultFullHttpResponse(head.protocolVersion(), head.status(), Unpooled.wrappedBuffer(text));
        response.headers()
                .add(head.headers())
                .set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8")
                .set(HttpHeaderNames.CONTENT_LENGTH, text.length)
                .set(HttpHeaderNames.CONNECTION, "close");
        return response;
    }

    boolean isSending() {
        return part != null;
    }

    void send(Part next) {
        part = next;
        if (next.head() != null) {
            var unused = context.write(next.head());
        }
        sendFrom(0);
    }

    /** Frees the part, since a handler may still refer to a closed connection. */
    void discard() {
        part = null;
    }

    private void sendFrom(int start) {
        int end = start + Math.min(PIECE_BYTES, part.bytes().length - start);
        var written = context.write(new DefaultHttpContent(Unpooled.wrappedBuffer(part.bytes(), start, end - start)));
        if (end == part.bytes().length && part.isLast()) {
            written = context.write(LastHttpContent.EMPTY_LAST_CONTENT);
        }
        // A task for each piece lets the other connections have their turns.
        var unused = written.addListener(result -> context.executor().execute(() -> sent(end, result.isSuccess())));
        context.flush();
    }

    private void sent(int end, boolean isSuccess) {
        if (!isSuccess || part == null) {
            var unused = context.close();
            return;
        }
        if (end < part.bytes().length) {
            sendFrom(end);
        } else {
            part = null;
        }
        progress.run();
    }
}
