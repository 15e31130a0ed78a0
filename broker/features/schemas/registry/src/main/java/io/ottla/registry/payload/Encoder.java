package io.ottla.registry.payload;

import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.format.Written;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Turns JSON into a key or value as Confluent's serializers write it: the name of the schema, and then the payload. Any
 * thread may use it.
 *
 * @param message one of {@link ParsedSchema#messages}, with or without its package; empty for the first
 */
public record Encoder(Framed.Pointer pointer, ParsedSchema schema, Optional<String> message) {
    public Encoder(int id, ParsedSchema schema, Optional<String> message) {
        this(new Framed.Id(id), schema, message);
    }

    public Encoder(int id, ParsedSchema schema) {
        this(id, schema, Optional.empty());
    }

    /** @param json one value, as {@link ParsedSchema#toJson} prints it */
    public byte[] encode(String json) throws UnencodableException {
        return encode(json, Map.of());
    }

    /** @param types as {@link ParsedSchema#typesIn} returns them. The encoder's own message counts first */
    public byte[] encode(String json, Map<String, String> types) throws UnencodableException {
        return write(json, types, JsonForm.UNSTATED).bytes();
    }

    /** Like {@link #encode}, with the doubt about the result. */
    public Written write(String json, Map<String, String> types, JsonForm form) throws UnencodableException {
        Map<String, String> chosen = new HashMap<>(types);
        message.ifPresent(name -> chosen.put(ParsedSchema.WHOLE, name));
        Written payload = schema.write(json, chosen, form);
        return new Written(pointer.before(payload.bytes()), payload.doubt());
    }
}
