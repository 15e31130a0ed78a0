package io.ottla.compat.badinput;

import static org.apache.kafka.common.protocol.Errors.INVALID_RECORD;
import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.UNKNOWN_SERVER_ERROR;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import net.jpountz.xxhash.XXHashFactory;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;

/** LZ4 frames that Java's producer never writes, with Kafka's verdict. Each has the same records, of over 64 KiB. */
enum Lz4Form {
    LINKED_BLOCKS(UNKNOWN_SERVER_ERROR),
    DICTIONARY_ID(UNKNOWN_SERVER_ERROR),
    EMPTY_COMPRESSED_BLOCK_FIRST(INVALID_RECORD),
    EMPTY_UNCOMPRESSED_BLOCK_FIRST(INVALID_RECORD),
    EMPTY_COMPRESSED_BLOCK_LAST(NONE),
    EMPTY_UNCOMPRESSED_BLOCK_LAST(NONE),
    END_MARK_WITH_TOP_BIT(NONE),
    STATED_SIZE_OF_ZERO(NONE);

    static final PackedRecords RECORDS = new PackedRecords(CompressionType.LZ4, 1_000);

    private static final int BLOCK_BYTES = 64 * 1024;
    private static final int UNCOMPRESSED = Integer.MIN_VALUE;
    private static final int MATCH_BYTES = 4;
    private static final int LONG_LITERALS = 15;

    private static final String INDEPENDENT = "6040";
    private static final String EMPTY_COMPRESSED = "0100000000";
    private static final String EMPTY_UNCOMPRESSED = "00000080";
    private static final String END = "00000000";

    private final Errors error;

    Lz4Form(Errors error) {
        this.error = error;
    }

    Errors error() {
        return error;
    }

    ByteBuffer batch() {
        return RECORDS.batch(
                switch (this) {
                    case LINKED_BLOCKS -> frame("4040", "", END);
                    case DICTIONARY_ID -> frame("6140" + "07000000", "", END);
                    case EMPTY_COMPRESSED_BLOCK_FIRST -> frame(INDEPENDENT, EMPTY_COMPRESSED, END);
                    case EMPTY_UNCOMPRESSED_BLOCK_FIRST -> frame(INDEPENDENT, EMPTY_UNCOMPRESSED, END);
                    case EMPTY_COMPRESSED_BLOCK_LAST -> frame(INDEPENDENT, "", EMPTY_COMPRESSED + END);
                    case EMPTY_UNCOMPRESSED_BLOCK_LAST -> frame(INDEPENDENT, "", EMPTY_UNCOMPRESSED + END);
                    case END_MARK_WITH_TOP_BIT -> frame(INDEPENDENT, "", EMPTY_UNCOMPRESSED);
                    case STATED_SIZE_OF_ZERO -> frame("6840" + "00".repeat(Long.BYTES), "", END);
                });
    }

    /** The arguments are hexadecimal: the descriptor, and the bytes before and after the two blocks with the records. */
    private byte[] frame(String descriptor, String before, String after) {
        byte[] content = RECORDS.unpacked();
        // The second block begins with a word that the first block has too.
        String text = new String(content, StandardCharsets.ISO_8859_1);
        int secondAt = text.lastIndexOf("value", BLOCK_BYTES);
        byte[] fields = hex(descriptor);
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        frame.writeBytes(hex("04224d18" + descriptor));
        frame.write(XXHashFactory.safeInstance().hash32().hash(fields, 0, fields.length, 0) >> Byte.SIZE);
        frame.writeBytes(hex(before));
        writeBlock(frame, UNCOMPRESSED, Arrays.copyOf(content, secondAt));
        if (this == LINKED_BLOCKS) {
            writeBlock(frame, 0, linkedBlock(content, secondAt, secondAt - text.indexOf("value")));
        } else {
            writeBlock(frame, UNCOMPRESSED, Arrays.copyOfRange(content, secondAt, content.length));
        }
        frame.writeBytes(hex(after));
        return frame.toByteArray();
    }

    /** The second block: a match that lies in the first block, and then the rest as literals. */
    private static byte[] linkedBlock(byte[] content, int at, int distance) {
        int literalsAt = at + MATCH_BYTES;
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        block.writeBytes(new byte[] {0, (byte) distance, (byte) (distance >> Byte.SIZE), (byte) (LONG_LITERALS << 4)});
        for (int left = content.length - literalsAt - LONG_LITERALS; left >= 0; left -= 255) {
            block.write(Math.min(left, 255));
        }
        block.write(content, literalsAt, content.length - literalsAt);
        return block.toByteArray();
    }

    private static void writeBlock(ByteArrayOutputStream frame, int topBit, byte[] bytes) {
        int head = Integer.reverseBytes(topBit | bytes.length);
        frame.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(head).array());
        frame.writeBytes(bytes);
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
