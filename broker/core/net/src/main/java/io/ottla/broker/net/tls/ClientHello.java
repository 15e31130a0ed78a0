package io.ottla.broker.net.tls;

import io.netty.buffer.ByteBuf;
import java.util.Set;

/**
 * Looks into the first record of a client, without consuming it. The handshake checks the record later, so a wrong
 * answer lets no client in. Sizes are in bytes, and {@code 2+} is a field that begins with a length of two (RFC 8446):
 *
 * <pre>
 *   record      type 1 │ version 2 │ message 2+
 *   message     type 1 │ length 3 │ version 2 │ random 32 │ session 1+ │ suites 2+ │ compression 1+ │ extensions 2+
 *   extension   type 2 │ content 2+
 * </pre>
 */
final class ClientHello {
    private static final int HANDSHAKE = 22;
    private static final int HEADER_BYTES = 5;
    private static final int RECORD_BYTES_MAX = 16 * 1024;
    private static final int BYTES_BEFORE_SESSION = 38;
    private static final int SUPPORTED_GROUPS = 10;
    private static final int SUPPORTED_VERSIONS = 43;
    private static final Set<Integer> TLS_1_3 = Set.of(0x0304);

    /** The key exchanges that both Java and BoringSSL have: P-256, P-384, P-521 and X25519. */
    private static final Set<Integer> COMMON_GROUPS = Set.of(23, 24, 25, 29);

    private ClientHello() {}

    /** True if the bytes can be the beginning of a record of a handshake, and its end is missing. */
    static boolean isIncomplete(ByteBuf received) {
        return received.readableBytes() < HEADER_BYTES
                || (isHandshake(received) && received.readableBytes() < HEADER_BYTES + length(received));
    }

    /** True if the record has a whole hello that offers TLS 1.3 with a key exchange of BoringSSL. */
    static boolean fitsBoringSsl(ByteBuf received) {
        try {
            if (!isHandshake(received)) {
                return false;
            }
            ByteBuf message = received.slice().skipBytes(HEADER_BYTES).readSlice(length(received));
            message.skipBytes(BYTES_BEFORE_SESSION);
            message.skipBytes(message.readUnsignedByte());
            message.skipBytes(message.readUnsignedShort());
            message.skipBytes(message.readUnsignedByte());
            ByteBuf extensions = message.readSlice(message.readUnsignedShort());
            return lists(extensions.slice(), SUPPORTED_VERSIONS, Byte.BYTES, TLS_1_3)
                    && lists(extensions.slice(), SUPPORTED_GROUPS, Short.BYTES, COMMON_GROUPS);
        } catch (IndexOutOfBoundsException damagedOrInSeveralRecords) {
            return false;
        }
    }

    private static boolean isHandshake(ByteBuf record) {
        return record.getByte(record.readerIndex()) == HANDSHAKE && length(record) <= RECORD_BYTES_MAX;
    }

    private static int length(ByteBuf record) {
        return record.getUnsignedShort(record.readerIndex() + HEADER_BYTES - Short.BYTES);
    }

    /** True if the extension of this type, a length and then a list of numbers, has one of the wanted numbers. */
    private static boolean lists(ByteBuf extensions, int type, int lengthBytes, Set<Integer> wanted) {
        while (extensions.isReadable()) {
            int found = extensions.readUnsignedShort();
            ByteBuf content = extensions.readSlice(extensions.readUnsignedShort());
            if (found == type) {
                return hasAny(content.skipBytes(lengthBytes), wanted);
            }
        }
        return false;
    }

    private static boolean hasAny(ByteBuf numbers, Set<Integer> wanted) {
        while (numbers.isReadable()) {
            if (wanted.contains(numbers.readUnsignedShort())) {
                return true;
            }
        }
        return false;
    }
}
