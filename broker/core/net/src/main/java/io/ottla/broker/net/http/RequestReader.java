package io.ottla.broker.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Decodes the requests of one connection, only as far as it is asked to. In a pipeline, Netty's decoder would turn all
 * received bytes into objects at once, which take many times their size. Used by the port's loop.
 */
final class RequestReader {
    /** The beginning of a head is decoded as it arrives, so that a client of another protocol is told at once. */
    private static final int EAGER_BYTES = 256;

    private final ChannelHandlerContext context;
    private final Queue<HttpObject> decoded = new ArrayDeque<>(2);

    /** The bytes that are not decoded yet, in the port's pool. */
    private ByteBuf input = Unpooled.EMPTY_BUFFER;

    /** Null between requests, since it keeps a buffer as long as the longest line. */
    private Decoder decoder;

    /** The decoded bytes of the present request, except for the content of its body. */
    private long lineBytes;

    private boolean hasInputEnded;
    private boolean isComplete;
    private boolean isBroken;

    RequestReader(ChannelHandlerContext context) {
        this.context = context;
    }

    void add(ByteBuf received) {
        if (!input.isReadable()) {
            input.release();
            input = context.alloc().directBuffer(received.readableBytes());
        }
        input.discardReadBytes().writeBytes(received);
    }

    private void freeInput() {
        input.release();
        input = Unpooled.EMPTY_BUFFER;
    }

    void endInput() {
        hasInputEnded = true;
    }

    /** Some clients end a body with a line end that they do not count. It begins no request. */
    void skipLineEnds() {
        while (input.isReadable() && isLineEnd(input.getByte(input.readerIndex()))) {
            input.skipBytes(1);
        }
        if (!input.isReadable()) {
            freeInput();
        }
    }

    private static boolean isLineEnd(byte next) {
        return next == '\r' || next == '\n';
    }

    boolean hasInput() {
        return input.isReadable();
    }

    boolean hasInputEnded() {
        return hasInputEnded;
    }

    /** True if the present request has been read to its end. */
    boolean isComplete() {
        return isComplete;
    }

    /** True after bytes that are not HTTP. The start of the next request is then unknown. */
    boolean isBroken() {
        return isBroken;
    }

    /** A decoded line is kept twice: as a text, and in the decoder's buffer. */
    long heldBytes() {
        return input.capacity() + 2 * lineBytes;
    }

    /** Returns the request line and the headers; empty until all of them have arrived. Called only with input. */
    Optional<HttpRequest> head() throws HttpRefusal {
        if (decoder == null) {
            byte first = input.getByte(input.readerIndex());
            // Netty would skip such bytes, and a client of Kafka or of TLS would wait in vain.
            if (first < ' ') {
                throw broken(HttpRefusal.MALFORMED, "this port speaks HTTP");
            }
        }
        if (!isHeadWorthDecoding()) {
            return Optional.empty();
        }
        decoder = decoder == null ? new Decoder() : decoder;
        if (!(next() instanceof HttpRequest head)) {
            return Optional.empty();
        }
        List<String> encodings = head.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (!encodings.isEmpty() && !String.join(",", encodings).equalsIgnoreCase("chunked")) {
            throw broken(HttpRefusal.NOT_IMPLEMENTED, "the only Transfer-Encoding here is chunked");
        }
        // Netty takes these headers for a body of eight bytes. Behind a proxy, those belong to another request.
        if (head.headers().contains("Sec-WebSocket-Key1") && head.headers().contains("Sec-WebSocket-Key2")) {
            throw broken(HttpRefusal.MALFORMED, "this port has no WebSockets");
        }
        // A proxy may split irregular lines in other places, and so see other headers. Any byte after this head could
        // then be a request that the proxy has not checked, or a part of another client's request.
        if (decoder.hasIrregularLine) {
            if (hasBody(head)) {
                throw broken(HttpRefusal.MALFORMED, "in a request with a body, each line must end with CR LF");
            }
            head.headers().set(HttpHeaderNames.CONNECTION, "close");
        }
        return Optional.of(head);
    }

    static boolean hasBody(HttpRequest head) {
        return HttpUtil.isTransferEncodingChunked(head) || HttpUtil.getContentLength(head, 0L) > 0;
    }

    /** Decoding moves bytes to the heap, so the rest of a head waits until it is complete, or may be past a limit. */
    private boolean isHeadWorthDecoding() {
        long bytes = lineBytes + input.readableBytes();
        if (bytes <= EAGER_BYTES || bytes > HttpLimits.HEAD_BYTES_MAX || hasInputEnded) {
            return true;
        }
        int start = input.readerIndex();
        for (int lines = 0; lines <= HttpLimits.HEADERS_MAX; lines++) {
            int end = input.indexOf(start, input.writerIndex(), (byte) '\n');
            if (end < 0) {
                return false;
            }
            if (end - start <= 1) {
                return true;
            }
            start = end + 1;
        }
        return true;
    }

    /** Passes on the content of the body, as far as it has arrived. */
    void body(Consumer<ByteBuf> pieces) throws HttpRefusal {
        while (!isComplete && next() instanceof HttpContent piece) {
            pieces.accept(piece.content());
            isComplete = piece instanceof LastHttpContent;
            piece.release();
        }
    }

    /** Forgets the present request. Bytes of the next one stay. */
    void endRequest() {
        decoded.forEach(ReferenceCountUtil::release);
        decoded.clear();
        decoder = null;
        lineBytes = 0;
        isComplete = false;
    }

    void discardAll() {
        endRequest();
        freeInput();
    }

    /** Returns null if more bytes are needed. */
    private HttpObject next() throws HttpRefusal {
        int left = Integer.MAX_VALUE;
        while (decoded.isEmpty() && input.isReadable() && input.readableBytes() < left) {
            left = input.readableBytes();
            decoded.addAll(decoder.step());
        }
        if (!input.isReadable()) {
            freeInput();
        }
        HttpObject next = decoded.poll();
        if (next == null && hasInputEnded) {
            throw broken(HttpRefusal.MALFORMED, "the request is incomplete");
        }
        if (next != null && next.decoderResult().isFailure()) {
            ReferenceCountUtil.release(next);
            throw refusalFor(next.decoderResult().cause());
        }
        return next;
    }

    private HttpRefusal refusalFor(Throwable cause) {
        String size = (HttpLimits.HEAD_BYTES_MAX >> 10) + " KiB";
        return switch (cause) {
            case TooLongHttpLineException line ->
                broken(HttpRefusal.LINE_TOO_LONG, "the first line of a request has at most " + size);
            case TooLongHttpHeaderException headers ->
                broken(
                        HttpRefusal.HEADERS_TOO_LARGE,
                        "a request has at most " + HttpLimits.HEADERS_MAX + " headers, of " + size + " together");
            default -> broken(HttpRefusal.MALFORMED, "the request is not valid HTTP");
        };
    }

    private HttpRefusal broken(int status, String message) {
        isBroken = true;
        return new HttpRefusal(status, message);
    }

    /** Decodes one request. */
    private final class Decoder extends HttpRequestDecoder {
        private int headers;

        /** The longest line among the chunks, or more. */
        private int chunkLineBytes;

        private boolean hasFirstLine;
        private boolean hasHead;

        /** True if a line of the head ends with a bare LF, or the first line ends with blanks. */
        private boolean hasIrregularLine;

        Decoder() {
            super(new HttpDecoderConfig()
                    .setMaxInitialLineLength(HttpLimits.HEAD_BYTES_MAX)
                    .setMaxHeaderSize(HttpLimits.HEAD_BYTES_MAX));
        }

        List<HttpObject> step() throws HttpRefusal {
            List<Object> out = new ArrayList<>(2);
            int before = input.readerIndex();
            int headersBefore = headers;
            try {
                decode(context, hasHead ? input : nextLine(), out);
            } catch (Exception e) {
                throw refusalFor(e);
            }
            int bytes = input.readerIndex() - before;
            for (Object each : out) {
                bytes -= each instanceof HttpContent piece ? piece.content().readableBytes() : 0;
            }
            count(bytes, !hasHead || headers > headersBefore);
            hasHead |= !out.isEmpty();
            return out.stream().map(HttpObject.class::cast).toList();
        }

        /** Takes a line of the head from the input, in the only form that Netty reads. An unfinished line stays there. */
        private ByteBuf nextLine() {
            int start = input.readerIndex();
            int lineFeed = input.indexOf(start, input.writerIndex(), (byte) '\n');
            if (lineFeed < 0) {
                return input;
            }
            int end = lineFeed > start && input.getByte(lineFeed - 1) == '\r' ? lineFeed - 1 : lineFeed;
            while (!hasFirstLine && end > start && isBlank(input.getByte(end - 1))) {
                end--;
            }
            hasFirstLine = true;
            ByteBuf line = input.readSlice(lineFeed + 1 - start);
            if (lineFeed - end == 1 && input.getByte(end) == '\r') {
                return line;
            }
            hasIrregularLine = true;
            return Unpooled.buffer(end - start + 2)
                    .writeBytes(line, end - start)
                    .writeByte('\r')
                    .writeByte('\n');
        }

        private static boolean isBlank(byte next) {
            return next == ' ' || next == '\t';
        }

        /** @param areKept false for the line before a chunk, which only makes the decoder's buffer grow */
        private void count(int bytes, boolean areKept) {
            if (areKept) {
                lineBytes += bytes;
            } else if (bytes > chunkLineBytes) {
                lineBytes += bytes - chunkLineBytes;
                chunkLineBytes = bytes;
            }
        }

        /** Called for each header, also for those after the last chunk. */
        @Override
        protected AsciiString splitHeaderName(byte[] line, int start, int length) {
            if (++headers > HttpLimits.HEADERS_MAX) {
                throw new TooLongHttpHeaderException();
            }
            return super.splitHeaderName(line, start, length);
        }

        /** A proxy might take the other one for the request's end. */
        @Override
        protected void handleTransferEncodingChunkedWithContentLength(HttpMessage message) {
            throw new IllegalArgumentException("both Transfer-Encoding and Content-Length");
        }
    }
}
