package io.ottla.junit.spring;

import java.util.List;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Makes the customizer for test classes with {@link EmbeddedOttla}. Spring finds this class in {@code
 * META-INF/spring.factories}.
 */
final class EmbeddedOttlaContextCustomizerFactory implements ContextCustomizerFactory {

    @Override
    public ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> configAttributes) {
        EmbeddedOttla annotation = annotationOf(testClass);
        if (annotation == null) {
            return null;
        }
        // An error at this point is reported as it is, and not as the cause of a context that has failed to load.
        Requirements.check();
        return new EmbeddedOttlaContextCustomizer(annotation);
    }

    /** Returns null if the class has none. */
    static EmbeddedOttla annotationOf(Class<?> testClass) {
        // This runs for each test of a project, also with versions of Spring that lack TestContextAnnotationUtils.
        return Requirements.hasSpring6()
                ? TestContextAnnotationUtils.findMergedAnnotation(testClass, EmbeddedOttla.class)
                : AnnotatedElementUtils.findMergedAnnotation(testClass, EmbeddedOttla.class);
    }
}
