package io.ottla.wire.codegen.emit;

import io.ottla.wire.codegen.spec.FieldSpec;
import io.ottla.wire.codegen.spec.MessageSpec;
import io.ottla.wire.codegen.spec.StructSpec;
import java.util.Set;

/**
 * Generates the method that reports the error codes of a response, and of the structs in its lists. {@link
 * MessageEmitter} creates one emitter for each class.
 */
final class ErrorsEmitter {
    /** The fields that tell if a request or a part of it has failed. For example, TopicConfigErrorCode does not. */
    private static final Set<String> CODES = Set.of("errorCode", "partitionErrorCode");

    private final Scope scope;
    private final CodeWriter out;

    ErrorsEmitter(Scope scope, CodeWriter out) {
        this.scope = scope;
        this.out = out;
    }

    static boolean hasErrors(Scope scope) {
        return scope.message().kind() == MessageSpec.Kind.RESPONSE && hasErrors(scope.message(), scope.struct());
    }

    private static boolean hasErrors(MessageSpec message, StructSpec struct) {
        return struct.fields().stream().anyMatch(field -> CODES.contains(field.name()) || listsErrors(message, field));
    }

    private static boolean listsErrors(MessageSpec message, FieldSpec field) {
        return field.isStructArray() && hasErrors(message, message.struct(field.structName()));
    }

    void emit() {
        if (!hasErrors(scope)) {
            return;
        }
        out.blank().open("private void errorsTo(ErrorSink errors)");
        for (FieldSpec field : scope.struct().fields()) {
            if (CODES.contains(field.name())) {
                out.line("errors.error(this.%s);", field.name());
            } else if (listsErrors(scope.message(), field)) {
                out.open("if (this.%s != null)", field.name());
                out.open("for (int index = 0; index < this.%s.size(); index++)", field.name());
                out.line("this.%s.get(index).errorsTo(errors);", field.name());
                out.close().close();
            }
        }
        out.close();
    }
}
