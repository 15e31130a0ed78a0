package io.ottla.broker.net.tls;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An element of DER, the binary form of keys: a tag, a length and a content.
 *
 * @param encoded the whole element
 */
record DerElement(byte[] encoded, int headerBytes) {
    /** In the first byte of a length, this bit means that the other bits count the bytes of the length. */
    private static final int LONG_LENGTH = 0x80;

    static DerElement of(byte[] bytes) throws GeneralSecurityException {
        return at(bytes, 0);
    }

    private static DerElement at(byte[] bytes, int start) throws GeneralSecurityException {
        int left = bytes.length - start;
        int first = left < 2 ? 0 : bytes[start + 1] & 0xFF;
        int header = 2 + Math.max(0, first - LONG_LENGTH);
        if (header > left) {
            throw damaged();
        }
        int length = first < LONG_LENGTH ? first : new BigInteger(1, bytes, start + 2, header - 2).intValue();
        if (length < 0 || length > left - header) {
            throw damaged();
        }
        return new DerElement(Arrays.copyOfRange(bytes, start, start + header + length), header);
    }

    static GeneralSecurityException damaged() {
        return new GeneralSecurityException("its private key is damaged");
    }

    byte[] content() {
        return Arrays.copyOfRange(encoded, headerBytes, encoded.length);
    }

    BigInteger number() {
        return new BigInteger(1, content());
    }

    boolean isSequence() {
        return encoded[0] == Der.sequence()[0];
    }

    boolean isOctets() {
        return encoded[0] == Der.octets()[0];
    }

    /** True if this is the object identifier with these numbers. */
    boolean is(String dotted) {
        return Arrays.equals(encoded, Der.object(dotted));
    }

    List<DerElement> parts() throws GeneralSecurityException {
        List<DerElement> parts = new ArrayList<>();
        for (int start = headerBytes; start < encoded.length; start += parts.getLast().encoded.length) {
            parts.add(at(encoded, start));
        }
        return parts;
    }

    DerElement part(int index) throws GeneralSecurityException {
        List<DerElement> parts = parts();
        if (index >= parts.size()) {
            throw damaged();
        }
        return parts.get(index);
    }
}
