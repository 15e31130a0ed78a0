package io.ottla.formats.protobuf.link;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.List;

/** Checks the names of a file before protobuf-java sees them, and charges the budget for their full names. */
final class NameCheck {
    private final Budget budget;

    NameCheck(Budget budget) {
        this.budget = budget;
    }

    void check(FileDescriptorProto file) throws InvalidSchemaException {
        String scope = "";
        if (!file.getPackage().isEmpty()) {
            for (String part : budget.keep(file.getPackage()).split("\\.", -1)) {
                scope = declare(scope, part);
            }
        }
        types(scope, file.getMessageTypeList(), file.getEnumTypeList());
        fields(scope, file.getExtensionList());
        for (ServiceDescriptorProto service : file.getServiceList()) {
            String name = declare(scope, service.getName());
            for (MethodDescriptorProto method : service.getMethodList()) {
                declare(name, method.getName());
                use(name, method.getInputType());
                use(name, method.getOutputType());
            }
        }
    }

    private void types(String scope, List<DescriptorProto> messages, List<EnumDescriptorProto> enums)
            throws InvalidSchemaException {
        for (DescriptorProto message : messages) {
            budget.count(Budget.Part.MESSAGE);
            String name = declare(scope, message.getName());
            types(name, message.getNestedTypeList(), message.getEnumTypeList());
            fields(name, message.getFieldList());
            fields(name, message.getExtensionList());
            for (OneofDescriptorProto oneof : message.getOneofDeclList()) {
                declare(name, oneof.getName());
            }
        }
        for (EnumDescriptorProto enumeration : enums) {
            String name = declare(scope, enumeration.getName());
            for (EnumValueDescriptorProto value : enumeration.getValueList()) {
                declare(name, value.getName());
            }
        }
    }

    private void fields(String scope, List<FieldDescriptorProto> fields) throws InvalidSchemaException {
        for (FieldDescriptorProto field : fields) {
            String name = declare(scope, field.getName());
            if (!field.hasType() && !field.hasTypeName()) {
                throw new InvalidSchemaException("in its descriptor, " + name + " has no type");
            }
            use(scope, field.getTypeName());
            use(scope, field.getExtendee());
        }
    }

    private String declare(String scope, String name) throws InvalidSchemaException {
        budget.count(Budget.Part.DECLARATION);
        String fullName = budget.keep(Names.join(scope, name));
        if (!Names.isIdentifier(name)) {
            throw new InvalidSchemaException("in its descriptor, " + Literals.quoted(fullName) + " is not a name");
        }
        return fullName;
    }

    private void use(String scope, String type) {
        if (!type.isEmpty()) {
            Budget.checkLength(type.length() - 1);
            budget.search(scope);
        }
    }
}
