package io.ottla.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Marks a randomised test, and gives it a parameter of the type {@link Seeds}. Each tier runs its share of the seeds. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("seeded")
@ExtendWith(Seeded.Resolver.class)
public @interface Seeded {
    /** The number of seeds in the long tier. */
    int value();

    /** The most seeds that the full tier runs, for a test whose seeds take seconds each. */
    int fullMax() default Integer.MAX_VALUE;

    /** Provides the parameter. */
    final class Resolver implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Seeds.class;
        }

        @Override
        public Seeds resolveParameter(ParameterContext parameter, ExtensionContext context) {
            Seeded seeded = context.getRequiredTestMethod().getAnnotation(Seeded.class);
            boolean isQuick = !context.getTags().contains("full");
            return Seeds.of(seeded.value(), seeded.fullMax(), isQuick, Tier.current(), System.getProperties());
        }
    }
}
