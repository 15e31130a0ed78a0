package io.ottla.wire.batch;

/** Thrown when compressed bytes, such as the records of a batch, exceed the limit for their unpacked size. */
public final class UnpackedSizeException extends UnpackException {
    private static final long serialVersionUID = 1L;

    UnpackedSizeException(int unpackedBytesMax) {
        super("the records unpack to more than " + unpackedBytesMax + " bytes");
    }
}
