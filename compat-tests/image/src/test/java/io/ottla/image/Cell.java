package io.ottla.image;

import io.ottla.compat.process.TargetKind;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test class whose results go into the table in {@code docs/compatibility.md}. Each test fills the cell for one
 * feature, which its display name describes. {@code allowed/image.txt} lists the features that must work on Ottla.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(CellExtension.class)
@interface Cell {
    String client();

    TargetKind target();

    /** The client's version. By default, it is that of Testcontainers for Java. */
    String version() default "";

    /** True if a short run tries none of the features. */
    boolean isLong() default false;

    /** A file of the checkout that the client's installation makes. Without it, the tests are skipped. */
    String needs() default "";

    /** True if the tests need a program that starts Compose files. */
    boolean composes() default false;

    /** The features that a short run tries. If none is named, it tries all. */
    String[] inShortRun() default {};
}
