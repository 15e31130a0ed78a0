package io.ottla.tools;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;

/** Runs the main class in the property {@code ottla.tool}, with an {@link HttpProbe} beside it. */
public final class Tool {
    static final String MAIN_CLASS = "ottla.tool";

    private Tool() {}

    public static void main(String[] args) throws Throwable {
        HttpProbe.start(List.of(args));
        // Reflection would wrap the tool's exception, and Java would print both.
        MethodHandles.publicLookup()
                .findStatic(
                        Class.forName(System.getProperty(MAIN_CLASS)),
                        "main",
                        MethodType.methodType(void.class, String[].class))
                .invokeExact(args);
    }
}
