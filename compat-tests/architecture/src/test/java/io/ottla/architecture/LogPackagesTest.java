package io.ottla.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.ottla.storage.log.state.LogState;
import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the borders within {@code storage.log}. */
class LogPackagesTest {
    @Test
    void packagesOfTheLogHaveNoCycles() {
        JavaClasses log = ProductionClasses.ALL.that(resideInAPackage("io.ottla.storage.log.."));
        slices().matching("io.ottla.storage.(**)").should().beFreeOfCycles().check(log);
    }

    @Test
    void onlyItsOwnMethodsChangeAPartOfTheLog() {
        fields().that()
                .areDeclaredInClassesThat()
                .resideInAPackage(LogState.class.getPackageName())
                .and()
                .areNotFinal()
                .should()
                .bePrivate()
                .check(ProductionClasses.ALL);
    }

    @Test
    void noPartOfTheLogKnowsTheWholeLog() {
        Class<?>[] parts = Stream.of(LogState.class.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        noClasses()
                .that()
                .belongToAnyOf(parts)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(LogState.class)
                .check(ProductionClasses.ALL);
    }
}
