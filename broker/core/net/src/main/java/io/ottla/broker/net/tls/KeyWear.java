package io.ottla.broker.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.security.Security;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts the encrypted bytes of a connection, and tells when the connection must be replaced. One key of AES-GCM may
 * protect only about 360 GiB (RFC 8446, 5.5). Java changes its keys in time, but Netty cannot make BoringSSL do so.
 * Stands between the socket and the encryption. Used by the connection's I/O loop.
 */
public final class KeyWear extends ChannelDuplexHandler {
    private static final long BYTES_MAX = 1L << 37;

    /** Far more than a handshake and a login take. */
    private static final long BYTES_MIN = 1L << 20;

    private static final Pattern JAVAS_LIMIT =
            Pattern.compile("AES/GCM/NOPADDING\\s+KEYUPDATE\\s+(2\\^)?(\\d{1,18})\\b");

    private final boolean countsReceived;
    private final Runnable worn;
    private long bytesLeft;

    private KeyWear(long bytesMax, boolean countsReceived, Runnable worn) {
        this.bytesLeft = bytesMax;
        this.countsReceived = countsReceived;
        this.worn = worn;
    }

    /**
     * For a connection that this node has accepted. The client's key is the client's duty, and closing could lose its
     * records with acks=0. So only the bytes that this node sends count.
     */
    static KeyWear ofAccepted(Runnable worn) {
        return new KeyWear(bytesMax(), false, worn);
    }

    /** For a connection to another node. It is replaced long before that node would close it, so no call fails. */
    public static KeyWear toNode(Runnable worn) {
        return new KeyWear(bytesMax() / 2, true, worn);
    }

    /** The bytes after which Java would change a key: 128 GiB, unless {@code jdk.tls.keyLimits} is stricter. */
    private static long bytesMax() {
        String limits = Objects.requireNonNullElse(Security.getProperty("jdk.tls.keyLimits"), "");
        Matcher limit = JAVAS_LIMIT.matcher(limits.toUpperCase(Locale.ROOT));
        if (!limit.find()) {
            return BYTES_MAX;
        }
        long number = Long.parseLong(limit.group(2));
        return Math.clamp(limit.group(1) == null ? number : (long) Math.pow(2, (double) number), BYTES_MIN, BYTES_MAX);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        count(context, message);
        var unused = context.write(message, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (countsReceived) {
            count(context, message);
        }
        context.fireChannelRead(message);
    }

    private void count(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes) {
            count(context, bytes.readableBytes());
        }
    }

    /** Also called for the bytes that pass by this handler. */
    void count(ChannelHandlerContext context, int bytes) {
        if (bytesLeft > 0) {
            bytesLeft -= bytes;
            if (bytesLeft <= 0) {
                // The connection's owner is in the middle of a read or a write.
                context.executor().execute(worn);
            }
        }
    }
}
