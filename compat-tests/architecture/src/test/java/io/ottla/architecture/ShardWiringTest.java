package io.ottla.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;

import io.ottla.broker.data.partition.ShardWiring;
import org.junit.jupiter.api.Test;

/** Keeps {@link ShardWiring} from becoming a service locator. */
class ShardWiringTest {
    @Test
    void onlyTheLifecycleKeepsTheWiringInAField() {
        fields().that()
                .haveRawType(ShardWiring.class)
                .should()
                .beDeclaredInClassesThat()
                .haveSimpleName("TableLifecycle")
                .check(ProductionClasses.ALL);
    }
}
