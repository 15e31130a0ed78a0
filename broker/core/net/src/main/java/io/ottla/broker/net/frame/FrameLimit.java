package io.ottla.broker.net.frame;

/**
 * A limit on the size of frames.
 *
 * @param key the setting that it comes from, for the log
 */
public record FrameLimit(String key, int bytes) {
    public static FrameLimit ofRequests(int bytes) {
        return new FrameLimit("socket.request.max.bytes", bytes);
    }

    /** The limit until a login has ended: the lower of the two. */
    public static FrameLimit ofLogins(int loginBytes, int requestBytes) {
        return loginBytes <= requestBytes
                ? new FrameLimit("sasl.server.max.receive.size", loginBytes)
                : ofRequests(requestBytes);
    }
}
