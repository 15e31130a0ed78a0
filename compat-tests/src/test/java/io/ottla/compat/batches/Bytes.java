package io.ottla.compat.batches;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Collects the fields of a binary format. */
final class Bytes {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /** Splits bytes into pieces of at most {@code pieceBytes}. Empty bytes have no piece. */
    static List<byte[]> split(byte[] bytes, int pieceBytes) {
        List<byte[]> pieces = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += pieceBytes) {
            pieces.add(Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + pieceBytes)));
        }
        return pieces;
    }

    /** Splits bytes likewise, and adds an empty piece at a place: "none", "first", "between" or "last". */
    static List<byte[]> split(byte[] bytes, int pieceBytes, String emptyPlace) {
        int halfBytes = bytes.length / 2 + 1;
        List<byte[]> pieces = split(bytes, emptyPlace.equals("between") ? Math.min(pieceBytes, halfBytes) : pieceBytes);
        switch (emptyPlace) {
            case "first" -> pieces.addFirst(new byte[0]);
            case "between" -> pieces.add(pieces.size() / 2, new byte[0]);
            case "last" -> pieces.add(new byte[0]);
            default -> {}
        }
        return pieces;
    }

    Bytes add(byte[] bytes) {
        out.writeBytes(bytes);
        return this;
    }

    Bytes hex(String digits) {
        return add(HexFormat.of().parseHex(digits));
    }

    Bytes int8(long value) {
        out.write((int) value);
        return this;
    }

    Bytes littleEndian(long value, int size) {
        for (int index = 0; index < size; index++) {
            int8(value >> (Byte.SIZE * index));
        }
        return this;
    }

    Bytes bigEndian(long value, int size) {
        for (int index = size - 1; index >= 0; index--) {
            int8(value >> (Byte.SIZE * index));
        }
        return this;
    }

    /** Writes groups of seven bits, the lowest group first, in at least {@code sizeMin} bytes. */
    Bytes unsignedVarint(long value, int sizeMin) {
        long rest = value;
        for (int size = 1; size < sizeMin || (rest >>> 7) != 0; size++) {
            int8(rest | 0x80);
            rest >>>= 7;
        }
        return int8(rest);
    }

    byte[] toArray() {
        return out.toByteArray();
    }
}
