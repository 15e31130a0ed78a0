package io.ottla.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test class or method that proves a guarantee of docs/guarantees.md, such as {@code @Guarantee("durability")}.
 *
 * <p>A release runs each marked test in its largest form. A check of {@code .ci/run} fails if a guarantee has no test.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.SOURCE)
public @interface Guarantee {
    /** The names of the guarantees, as they stand on that page. */
    String[] value();
}
