package io.ottla.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaAccess;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** An embedded broker runs with the SLF4J of the user's project, and {@code kafka-clients} brings version 1.7. */
class OldLoggingApiTest {
    private static final Pattern OLD_METHODS = Pattern.compile("trace|debug|info|warn|error|is\\w+Enabled|getName");

    @Test
    void noClassLogsByAMethodOfSlf4j2() {
        noClasses()
                .should()
                .accessTargetWhere(describe("SLF4J 1.7 lacks the method", OldLoggingApiTest::needsVersion2))
                .check(ProductionClasses.ALL);
    }

    private static boolean needsVersion2(JavaAccess<?> access) {
        return access.getTargetOwner().isEquivalentTo(Logger.class)
                && !OLD_METHODS.matcher(access.getName()).matches();
    }
}
