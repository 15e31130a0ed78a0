package io.ottla.wire.codegen.emit;

import io.ottla.wire.codegen.spec.FieldSpec;
import io.ottla.wire.codegen.spec.MessageSpec;
import io.ottla.wire.codegen.spec.StructSpec;
import io.ottla.wire.codegen.spec.Versions;
import java.util.Comparator;
import java.util.List;

/** Describes one class to generate. The class is for a message, or for a struct of the message. Immutable. */
record Scope(MessageSpec message, StructSpec struct) {

    Versions versions() {
        return struct.versions();
    }

    String className() {
        return struct.name();
    }

    Condition flexible() {
        return Condition.in(message.flexibleVersions(), versions());
    }

    /** Declares the variable {@code flexible} if its value depends on the version. */
    void declareFlexible(CodeWriter out) {
        if (!flexible().isAlways() && !flexible().isNever()) {
            out.line("boolean flexible = %s;", flexible().text());
        }
    }

    /** The expression that tells if {@code field} has a compact encoding. */
    String compact(FieldSpec field) {
        if (field.flexible().isPresent()) {
            return Condition.in(field.flexible().get(), versions()).text();
        }
        return flexibleText();
    }

    String flexibleText() {
        Condition flexible = flexible();
        return flexible.isAlways() || flexible.isNever() ? flexible.text() : "flexible";
    }

    /** The versions in which {@code field} is untagged, and so has a fixed place. */
    Versions positional(FieldSpec field) {
        return field.positionalVersions().intersect(versions());
    }

    Versions tagged(FieldSpec field) {
        return field.taggedVersions().intersect(versions());
    }

    /** The expression that tells if {@code field} may be null, given that the version is in {@code at}. */
    String nullable(FieldSpec field, Versions at) {
        return Condition.in(field.nullableVersions(), at).text();
    }

    /** The fields that are tagged in at least one version, sorted by tag. */
    List<FieldSpec> taggedFields() {
        return struct.fields().stream()
                .filter(field -> !tagged(field).isEmpty())
                .sorted(Comparator.comparingInt(FieldSpec::tag))
                .toList();
    }

    List<FieldSpec> structArrays() {
        return struct.fields().stream().filter(FieldSpec::isStructArray).toList();
    }
}
