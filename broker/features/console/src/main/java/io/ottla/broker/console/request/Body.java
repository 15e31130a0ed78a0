package io.ottla.broker.console.request;

/** The body of a request. It is read only if it is needed. */
@FunctionalInterface
public interface Body {
    /** The size limit of a message's value. The topic's {@code max.message.bytes} is usually lower. */
    int VALUE_BYTES_MAX = 8 << 20;

    /** @throws Refusal when the body is longer than {@link #bytesMax}, or incomplete */
    byte[] read() throws Refusal;

    /**
     * The size limit of a body: that of a value for messages, and that of JSON for all other paths.
     *
     * @param path as sent
     */
    static int bytesMax(String path) {
        return Weight.isOfMessages(path) ? VALUE_BYTES_MAX : Fields.BYTES_MAX;
    }
}
