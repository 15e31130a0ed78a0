package io.ottla.formats.protobuf.link;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.formats.protobuf.model.Syntax;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.TooLargeException;
import java.io.IOException;
import java.util.Base64;

/** A file's descriptor in Base64, as the clients for Python and JavaScript send and read it. */
public final class Serialized {
    /** A descriptor has some levels more than its text: the file, a map's entry, a field and its options. */
    private static final int LEVELS_MAX = Limits.NESTING_MAX + 10;

    private Serialized() {}

    /** Tells if a text has only the characters of Base64. Each statement of a .proto file has others. */
    public static boolean matches(String text) {
        return !text.isBlank()
                && text.lines().allMatch(line -> line.strip().chars().allMatch(Serialized::isBase64));
    }

    private static boolean isBase64(int letter) {
        return (Names.isLetter(letter) && letter != '_') || Names.isDigit(letter) || "+/=".indexOf(letter) >= 0;
    }

    static FileDescriptorProto read(String text, Budget budget) throws InvalidSchemaException {
        FileDescriptorProto file = decode(text, budget);
        if (Syntax.in(file).isEmpty()) {
            throw new InvalidSchemaException(
                    "its descriptor must have the syntax proto3 or proto2, or the edition 2023 or 2024");
        }
        if (file.getUnknownFields().getSerializedSize() == file.getSerializedSize()) {
            throw neither();
        }
        return file.toBuilder().clearSourceCodeInfo().build();
    }

    private static FileDescriptorProto decode(String text, Budget budget) throws InvalidSchemaException {
        try {
            budget.countText(2 * text.length());
            byte[] decoded = Base64.getMimeDecoder().decode(text);
            new EncodedFields(decoded, budget).count(FileDescriptorProto.getDescriptor(), LEVELS_MAX);
            CodedInputStream bytes = CodedInputStream.newInstance(decoded);
            bytes.setRecursionLimit(LEVELS_MAX);
            return FileDescriptorProto.parseFrom(bytes);
        } catch (IOException | IllegalArgumentException invalid) {
            if (String.valueOf(invalid.getMessage()).contains("levels of nesting")) {
                throw new TooLargeException("The schema has more than " + Limits.NESTING_MAX + " levels.");
            }
            throw neither();
        }
    }

    private static InvalidSchemaException neither() {
        return new InvalidSchemaException(
                "it is neither the text of a .proto file nor a FileDescriptorProto in Base64");
    }

    /** Leaves out the options without a definition, since a client's runtime may refuse them. */
    public static String write(FileDescriptor file) {
        try {
            FileDescriptorProto proto = Completion.of(
                    file,
                    (options, written, scope) -> OptionEncoder.bytesBesides(written, options),
                    new Budget(Footprint.unlimited()));
            return Base64.getEncoder().encodeToString(proto.toByteArray());
        } catch (InvalidSchemaException invalid) {
            throw new IllegalStateException("The file was completed once already", invalid);
        }
    }
}
