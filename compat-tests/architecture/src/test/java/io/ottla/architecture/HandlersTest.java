package io.ottla.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.wire.api.ApiKey;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/**
 * Checks the name and the package of each handler. Its name ends with that of its API, and it lies in a family below
 * {@code api}, or in its feature. Handlers that serve several APIs are left out, such as those in {@code control.link}.
 */
class HandlersTest {
    private static final String PACKAGE = "io.ottla.broker.api.";
    private static final String SUFFIX = "Handler";

    @Test
    void handlersHaveTheNameOfTheirApi() {
        classes()
                .that()
                .implement(ApiHandler.class)
                .and()
                .doNotHaveModifier(JavaModifier.ABSTRACT)
                .and()
                .resideOutsideOfPackage("io.ottla.broker.control.link")
                .and()
                .haveNameNotMatching(".*\\.(Raft|LoneVoter|ShareState|Lazy)Handler")
                .should(beNamedForTheirApi())
                .check(ProductionClasses.ALL);
    }

    private static ArchCondition<JavaClass> beNamedForTheirApi() {
        return new ArchCondition<>("be <Api>Handler in " + PACKAGE + "<family>") {
            @Override
            public void check(JavaClass handler, ConditionEvents events) {
                boolean fits = Arrays.stream(ApiKey.values())
                        .map(ApiKey::apiName)
                        .anyMatch(api -> handler.getSimpleName().endsWith(api + SUFFIX)
                                && (handler.getPackageName().startsWith(PACKAGE)
                                        || handler.getPackageName().endsWith(".telemetry")));
                events.add(new SimpleConditionEvent(handler, fits, handler.getName()));
            }
        };
    }
}
