package io.ottla.bench.compare;

import io.ottla.compat.process.TargetSettings;
import java.util.Objects;
import java.util.OptionalInt;

/** The number of cores that the JVM of each broker sees; empty for those of the machine. */
record Cores(OptionalInt count) {
    static final Cores REAL = new Cores(OptionalInt.empty());

    private static final String VARIABLE = "JDK_JAVA_OPTIONS";

    /** The CPU time of a compiler thread that ends would count as the broker's own. */
    private static final String KEEP_COMPILERS = "-XX:+UnlockDiagnosticVMOptions -XX:-ReduceNumberOfCompilerThreads";

    static Cores of(int count) {
        return new Cores(OptionalInt.of(count));
    }

    /** The name of a case or a family with these cores. */
    String name(String plain) {
        return count.isEmpty() ? plain : plain + ", " + count.getAsInt() + " cores";
    }

    TargetSettings shownTo(TargetSettings node) {
        if (count.isEmpty()) {
            return node;
        }
        String given = Objects.requireNonNullElse(System.getenv(VARIABLE), "");
        return node.at(node.network()
                .withVariables(VARIABLE + "=-XX:ActiveProcessorCount=" + count.getAsInt() + " " + KEEP_COMPILERS + " "
                        + given));
    }
}
