package io.ottla.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The broker uses each value in its records of settings. {@code KeyEffectsTest} follows each key into such a record, and
 * relies on this rule for the rest of the way.
 */
class SettingsAreReadTest {
    private static final String ROOTS = ".*\\.(\\w*Settings|NodeConfig|GroupTiming|ShareLimits|QuotaWindow|TokenRules)";

    @Test
    void eachComponentIsRead() {
        Set<JavaClass> records = new HashSet<>();
        ProductionClasses.ALL.stream()
                .filter(type -> type.getName().matches(ROOTS))
                .forEach(root -> addWithParts(root, records));

        assertThat(records)
                .extracting(JavaClass::getSimpleName)
                .contains("NodeConfig", "TopicSettings", "SegmentConfig");
        assertThat(records.stream()
                        .flatMap(SettingsAreReadTest::componentsOf)
                        .filter(component -> !isRead(component))
                        .map(JavaField::getFullName)
                        .sorted())
                .as("settings that are stored, but never used")
                .isEmpty();
    }

    private static void addWithParts(JavaClass type, Set<JavaClass> records) {
        if (type.isRecord() && type.getName().startsWith("io.ottla.") && records.add(type)) {
            componentsOf(type)
                    .flatMap(component -> component.getAllInvolvedRawTypes().stream())
                    .forEach(part -> addWithParts(part, records));
        }
    }

    private static Stream<JavaField> componentsOf(JavaClass type) {
        return type.getFields().stream().filter(field -> !field.getModifiers().contains(JavaModifier.STATIC));
    }

    private static boolean isRead(JavaField component) {
        JavaCodeUnit accessor = component.getOwner().getMethod(component.getName());
        Stream<JavaAccess<?>> reads = Stream.concat(
                component.getAccessesToSelf().stream()
                        .filter(access -> access.getAccessType() == JavaFieldAccess.AccessType.GET),
                accessor.getAccessesToSelf().stream());
        // A method that only copies the record with a change does not use the value.
        return reads.map(JavaAccess::getOrigin)
                .anyMatch(reader -> !reader.equals(accessor)
                        && !(reader.getOwner().equals(component.getOwner())
                                && reader.getRawReturnType().equals(component.getOwner())));
    }
}
