package io.ottla.formats.encode;

import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.format.UnencodableException;
import java.nio.ByteBuffer;

/** The last step of each encoder. */
public final class Encoding {
    private Encoding() {}

    /** Returns the payload if a topic with full validation would take it. So the decoders' limits hold here too. */
    public static byte[] checked(ParsedSchema schema, byte[] payload) throws UnencodableException {
        try {
            schema.check(ByteBuffer.wrap(payload));
            return payload;
        } catch (UndecodableException misfit) {
            throw new UnencodableException(misfit.getMessage());
        }
    }
}
