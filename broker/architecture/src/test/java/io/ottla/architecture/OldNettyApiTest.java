package io.ottla.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaMethodCall;
import org.junit.jupiter.api.Test;

/** An embedded broker may run with Netty 4.1. A call names its return type, even where the source does not. */
class OldNettyApiTest {
    @Test
    void noCallReturnsALoopOfNetty42() {
        noClasses()
                .should()
                .callMethodWhere(describe("Netty 4.1 lacks the result's type", OldNettyApiTest::needsVersion42))
                .check(ProductionClasses.ALL);
    }

    private static boolean needsVersion42(JavaMethodCall call) {
        return call.getTarget().getRawReturnType().getName().startsWith("io.netty.channel.Io");
    }
}
