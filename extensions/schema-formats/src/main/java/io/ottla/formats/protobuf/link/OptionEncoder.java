package io.ottla.formats.protobuf.link;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileOptions;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.formats.protobuf.model.Symbols;
import io.ottla.formats.protobuf.model.WireWriter;
import io.ottla.formats.protobuf.syntax.Option;
import io.ottla.formats.protobuf.syntax.Scalars;
import io.ottla.formats.protobuf.syntax.Value;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Turns written options into bytes, by the types that define them.
 *
 * <p>A custom option without a definition stays text, since Confluent accepts it too. In a stored schema, so does an
 * option with a fault.
 */
final class OptionEncoder {
    private static final int WRITTEN = FileOptions.UNINTERPRETED_OPTION_FIELD_NUMBER;

    private final Symbols symbols;
    private final Strictness strictness;
    private final Budget budget;

    OptionEncoder(Symbols symbols, Strictness strictness, Budget budget) {
        this.symbols = symbols;
        this.strictness = strictness;
        this.budget = budget;
    }

    /** Returns the bytes of the options that are no longer text. */
    static ByteString bytesBesides(List<UninterpretedOption> written, Message options) {
        return written.isEmpty()
                ? options.toByteString()
                : options.toBuilder()
                        .clearField(options.getDescriptorForType().findFieldByNumber(WRITTEN))
                        .build()
                        .toByteString();
    }

    ByteString encode(Message options, List<UninterpretedOption> written, String scope) throws InvalidSchemaException {
        Descriptor type = options.getDescriptorForType();
        WireWriter out = new WireWriter();
        Set<List<FieldDescriptor>> assigned = new HashSet<>();
        for (UninterpretedOption carrier : written) {
            Optional<ByteString> bytes = Optional.empty();
            try {
                bytes = new Assignment(Option.of(carrier), scope).encode(type, assigned);
            } catch (InvalidSchemaException invalid) {
                if (strictness == Strictness.STRICT) {
                    throw invalid;
                }
            }
            bytes.ifPresentOrElse(out::append, () -> out.delimited(WRITTEN, carrier.toByteString()));
        }
        return bytesBesides(written, options).concat(out.bytes());
    }

    /** One option of a declaration. */
    private final class Assignment {
        private final Option option;
        private final String scope;

        Assignment(Option option, String scope) {
            this.option = option;
            this.scope = scope;
        }

        Optional<ByteString> encode(Descriptor options, Set<List<FieldDescriptor>> assigned)
                throws InvalidSchemaException {
            String first = option.path().getFirst();
            if (option.isCustom()
                    && extension(first, scope).filter(this::ownsItsNumber).isEmpty()) {
                return Optional.empty();
            }
            if (!option.isCustom()
                    && (options.findFieldByName(first) == null || first.equals("uninterpreted_option"))) {
                throw option.fault("is unknown here. The name of a custom option stands in parentheses");
            }
            List<FieldDescriptor> path = new ArrayList<>(List.of(field(options, first)));
            for (String name : option.path().subList(1, option.path().size())) {
                if (!Fields.isMessage(path.getLast())) {
                    throw option.fault("names a field of " + path.getLast().getName() + ", which is not a message");
                }
                path.add(field(path.getLast().getMessageType(), name));
            }
            if (!path.getLast().isRepeated() && !assigned.add(List.copyOf(path)) && strictness == Strictness.STRICT) {
                throw option.fault("is set twice");
            }
            WireWriter out = new WireWriter();
            write(out, path.removeLast(), option.value());
            ByteString bytes = out.bytes();
            for (FieldDescriptor outer : path.reversed()) {
                bytes = new WireWriter().message(outer, bytes).bytes();
            }
            return Optional.of(bytes);
        }

        private Optional<FieldDescriptor> extension(String enclosed, String from) {
            budget.search(from);
            return symbols.extension(enclosed.substring(1, enclosed.length() - 1), from);
        }

        /** Two imports may use one number. Only its first owner can be told from the bytes. */
        private boolean ownsItsNumber(FieldDescriptor extension) {
            return symbols.extensionsOf(extension.getContainingType()).get(extension.getNumber()) == extension;
        }

        private FieldDescriptor field(Descriptor type, String name) throws InvalidSchemaException {
            Optional<FieldDescriptor> field = Names.isIdentifier(name)
                    ? Optional.ofNullable(type.findFieldByName(name))
                            .or(() -> Optional.ofNullable(type.findFieldByName(name.toLowerCase(Locale.ROOT)))
                                    .filter(Fields::isGroup))
                    : extension(name, name.startsWith("(") ? scope : Names.parent(type.getFullName()))
                            .filter(found -> symbols.extensionsOf(type).get(found.getNumber()) == found
                                    && type.findFieldByNumber(found.getNumber()) == null);
            return field.orElseThrow(
                    () -> option.fault("names " + name + ", which is no field of " + type.getFullName()));
        }

        private void write(WireWriter out, FieldDescriptor field, Value value) throws InvalidSchemaException {
            if (value instanceof Value.Items items && field.isRepeated()) {
                for (Value item : items.values()) {
                    write(out, field, item);
                }
            } else if (value instanceof Value.Aggregate aggregate && Fields.isMessage(field)) {
                out.message(field, message(field.getMessageType(), aggregate));
            } else if (field.getLiteType().getWireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                out.delimited(
                        field.getNumber(),
                        Scalars.bytes(value)
                                .filter(bytes -> !Fields.isMessage(field))
                                .orElseThrow(() -> misfit(field, value)));
            } else {
                out.number(field, bits(field, value).orElseThrow(() -> misfit(field, value)));
            }
        }

        private ByteString message(Descriptor type, Value.Aggregate aggregate) throws InvalidSchemaException {
            WireWriter out = new WireWriter();
            for (Option entry : aggregate.fields()) {
                if (entry.name().contains("/") && type.getFullName().equals("google.protobuf.Any")) {
                    writeAny(out, entry.name().substring(1, entry.name().length() - 1), entry.value());
                } else {
                    write(out, field(type, entry.name()), entry.value());
                }
            }
            return out.bytes();
        }

        private void writeAny(WireWriter out, String address, Value value) throws InvalidSchemaException {
            String name = address.substring(address.indexOf('/') + 1);
            Descriptor type = symbols.message(name).orElseThrow(() -> option.fault("names the unknown type " + name));
            if (!(value instanceof Value.Aggregate aggregate)) {
                throw option.fault(Scalars.misfit(value, name));
            }
            out.delimited(1, ByteString.copyFromUtf8(address));
            out.delimited(2, message(type, aggregate));
        }

        private InvalidSchemaException misfit(FieldDescriptor field, Value value) {
            return option.fault(Scalars.misfit(value, Names.ofType(field)));
        }
    }

    private static Optional<Long> bits(FieldDescriptor field, Value value) {
        return switch (field.getJavaType()) {
            case INT, LONG -> Scalars.integer(value, field.getType());
            case FLOAT -> Scalars.real(value).map(number -> (long) Float.floatToIntBits(number.floatValue()));
            case DOUBLE -> Scalars.real(value).map(Double::doubleToLongBits);
            case BOOLEAN -> Scalars.bool(value).map(isTrue -> isTrue ? 1L : 0L);
            case ENUM ->
                Scalars.name(value)
                        .map(field.getEnumType()::findValueByName)
                        .map(found -> (long) found.getNumber())
                        .or(() -> Scalars.integer(value, FieldDescriptor.Type.INT32));
            case STRING, BYTE_STRING, MESSAGE -> Optional.empty();
        };
    }
}
