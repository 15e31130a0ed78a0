package io.ottla.formats.protobuf.link;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumOptions;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueOptions;
import com.google.protobuf.DescriptorProtos.ExtensionRangeOptions;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileOptions;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodOptions;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofOptions;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceOptions;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.List;

/** Copies a linked file as protoc describes it: with the full names of types, and with its options as bytes. */
final class Completion {

    /** Returns the bytes of the options of one declaration. */
    interface Encoder {
        /**
         * @param written the part of {@code options} that is still text
         * @param scope where the search for the name of a custom option begins
         */
        ByteString encode(Message options, List<UninterpretedOption> written, String scope)
                throws InvalidSchemaException;
    }

    private final Encoder encoder;
    private final Budget budget;

    private Completion(Encoder encoder, Budget budget) {
        this.encoder = encoder;
        this.budget = budget;
    }

    static FileDescriptorProto of(FileDescriptor file, Encoder encoder, Budget budget) throws InvalidSchemaException {
        try {
            return new Completion(encoder, budget).file(file);
        } catch (InvalidProtocolBufferException invalid) {
            throw new InvalidSchemaException("its options are invalid: " + invalid.getMessage());
        }
    }

    private FileDescriptorProto file(FileDescriptor file)
            throws InvalidSchemaException, InvalidProtocolBufferException {
        FileDescriptorProto.Builder copy = file.toProto().toBuilder();
        String scope = file.getPackage();
        if (copy.hasOptions()) {
            FileOptions options = copy.getOptions();
            copy.setOptions(
                    FileOptions.parseFrom(encoder.encode(options, options.getUninterpretedOptionList(), scope)));
        }
        for (Descriptor message : file.getMessageTypes()) {
            copy.setMessageType(message.getIndex(), message(message, scope));
        }
        for (EnumDescriptor enumeration : file.getEnumTypes()) {
            copy.setEnumType(enumeration.getIndex(), enumeration(enumeration, scope));
        }
        for (FieldDescriptor extension : file.getExtensions()) {
            copy.setExtension(extension.getIndex(), field(extension, scope));
        }
        for (ServiceDescriptor service : file.getServices()) {
            copy.setService(service.getIndex(), service(service, scope));
        }
        return copy.build();
    }

    private DescriptorProto message(Descriptor message, String scope)
            throws InvalidSchemaException, InvalidProtocolBufferException {
        DescriptorProto.Builder copy = message.toProto().toBuilder();
        String inner = message.getFullName();
        if (copy.hasOptions()) {
            MessageOptions options = copy.getOptions();
            copy.setOptions(
                    MessageOptions.parseFrom(encoder.encode(options, options.getUninterpretedOptionList(), scope)));
        }
        for (FieldDescriptor field : message.getFields()) {
            copy.setField(field.getIndex(), field(field, inner));
        }
        for (FieldDescriptor extension : message.getExtensions()) {
            copy.setExtension(extension.getIndex(), field(extension, inner));
        }
        for (Descriptor nested : message.getNestedTypes()) {
            copy.setNestedType(nested.getIndex(), message(nested, inner));
        }
        for (EnumDescriptor enumeration : message.getEnumTypes()) {
            copy.setEnumType(enumeration.getIndex(), enumeration(enumeration, inner));
        }
        for (OneofDescriptorProto.Builder oneof : copy.getOneofDeclBuilderList()) {
            if (oneof.hasOptions()) {
                OneofOptions options = oneof.getOptions();
                oneof.setOptions(
                        OneofOptions.parseFrom(encoder.encode(options, options.getUninterpretedOptionList(), inner)));
            }
        }
        for (DescriptorProto.ExtensionRange.Builder range : copy.getExtensionRangeBuilderList()) {
            if (range.hasOptions()) {
                ExtensionRangeOptions options = range.getOptions();
                range.setOptions(ExtensionRangeOptions.parseFrom(
                        encoder.encode(options, options.getUninterpretedOptionList(), scope)));
            }
        }
        return copy.build();
    }

    private FieldDescriptorProto field(FieldDescriptor field, String scope)
            throws InvalidSchemaException, InvalidProtocolBufferException {
        // In an edition, only a feature says that a message is delimited.
        FieldDescriptor.Type type =
                Fields.isMessage(field) && !Fields.isGroup(field) ? FieldDescriptor.Type.MESSAGE : field.getType();
        FieldDescriptorProto.Builder copy = field.toProto().toBuilder().setType(type.toProto());
        if (copy.hasTypeName()) {
            copy.setTypeName(absolute(Names.ofType(field)));
        }
        if (field.isExtension()) {
            copy.setExtendee(absolute(field.getContainingType().getFullName()));
        }
        if (copy.hasOptions()) {
            FieldOptions options = copy.getOptions();
            copy.setOptions(
                    FieldOptions.parseFrom(encoder.encode(options, options.getUninterpretedOptionList(), scope)));
        }
        return copy.build();
    }

    private EnumDescriptorProto enumeration(EnumDescriptor enumeration, String scope)
            throws InvalidSchemaException, InvalidProtocolBufferException {
        EnumDescriptorProto.Builder copy = enumeration.toProto().toBuilder();
        if (copy.hasOptions()) {
            EnumOptions options = copy.getOptions();
            copy.setOptions(
                    EnumOptions.parseFrom(encoder.encode(options, options.getUninterpretedOptionList(), scope)));
        }
        for (EnumValueDescriptorProto.Builder value : copy.getValueBuilderList()) {
            if (value.hasOptions()) {
                EnumValueOptions options = value.getOptions();
                value.setOptions(EnumValueOptions.parseFrom(
                        encoder.encode(options, options.getUninterpretedOptionList(), scope)));
            }
        }
        return copy.build();
    }

    private ServiceDescriptorProto service(ServiceDescriptor service, String scope)
            throws InvalidSchemaException, InvalidProtocolBufferException {
        ServiceDescriptorProto.Builder copy = service.toProto().toBuilder();
        if (copy.hasOptions()) {
            ServiceOptions options = copy.getOptions();
            copy.setOptions(
                    ServiceOptions.parseFrom(encoder.encode(options, options.getUninterpretedOptionList(), scope)));
        }
        for (MethodDescriptor method : service.getMethods()) {
            MethodDescriptorProto.Builder call = copy.getMethodBuilder(method.getIndex())
                    .setInputType(absolute(method.getInputType().getFullName()))
                    .setOutputType(absolute(method.getOutputType().getFullName()));
            if (call.hasOptions()) {
                MethodOptions options = call.getOptions();
                call.setOptions(MethodOptions.parseFrom(
                        encoder.encode(options, options.getUninterpretedOptionList(), service.getFullName())));
            }
        }
        return copy.build();
    }

    private String absolute(String fullName) {
        return "." + budget.keep(fullName);
    }
}
