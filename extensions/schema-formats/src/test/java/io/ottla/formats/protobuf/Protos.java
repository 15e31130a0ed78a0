package io.ottla.formats.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Short ways to schemas, descriptors and payloads. */
final class Protos {
    static final String PROTO3 = "syntax = 'proto3'; ";

    private Protos() {}

    static ParsedSchema parse(String text, Source.Import... imports) throws InvalidSchemaException {
        return new ProtobufFormat().parse(new Source(text, List.of(imports)), Strictness.STRICT, Footprint.unlimited());
    }

    static ParsedSchema load(String text, Source.Import... imports) throws InvalidSchemaException {
        return new ProtobufFormat()
                .parse(new Source(text, List.of(imports)), Strictness.LENIENT, Footprint.unlimited());
    }

    /** A line of a table begins with its syntax: 2, 3, or the year of an edition. */
    static String withSyntax(String line) {
        return line.replaceFirst("^([23]) ", "syntax = 'proto$1'; ").replaceFirst("^(20\\d\\d) ", "edition = '$1'; ");
    }

    static String serialized(ParsedSchema schema) {
        return schema.textIn("serialized").orElseThrow();
    }

    static FileDescriptorProto descriptor(ParsedSchema schema) throws InvalidProtocolBufferException {
        return FileDescriptorProto.parseFrom(Base64.getDecoder().decode(serialized(schema)));
    }

    static String base64(FileDescriptorProto file) {
        return Base64.getEncoder().encodeToString(file.toByteArray());
    }

    static ByteBuffer hex(String digits) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(digits.replace(" ", "")));
    }

    /** The first draws of {@code Random} hardly differ between neighbouring seeds, so the seed is mixed. */
    static Random random(long seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    static String resource(String name) throws IOException {
        try (InputStream in = Protos.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
