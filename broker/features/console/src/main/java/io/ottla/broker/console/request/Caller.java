package io.ottla.broker.console.request;

import java.net.InetSocketAddress;
import java.util.List;

/**
 * The place from which a request comes.
 *
 * @param address that of the browser, or of its proxy
 * @param forwardedFor the addresses that the request itself claims; null if it has none
 */
public record Caller(String address, String forwardedFor) {
    private static final int FORWARDED_CHARS_MAX = 200;

    /** @param forwardedFor the values of {@code X-Forwarded-For}. Their end is kept, since a proxy appends there */
    public static Caller of(InetSocketAddress peer, List<String> forwardedFor) {
        String all = String.join(", ", forwardedFor);
        return new Caller(
                peer.getAddress().getHostAddress(),
                all.isEmpty() ? null : all.substring(Math.max(0, all.length() - FORWARDED_CHARS_MAX)));
    }
}
