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
        // Spring calls this for each test of a project, also in versions that lack TestContextAnnotationUtils.
        EmbeddedOttla annotation = Requirements.hasSpring6()
                ? TestContextAnnotationUtils.findMergedAnnotation(testClass, EmbeddedOttla.class)
                : AnnotatedElementUtils.findMergedAnnotation(testClass, EmbeddedOttla.class);
        if (annotation == null) {
            return null;
        }
        // An error at this point is reported as it is, and not as the cause of a context that has failed to load.
        Requirements.check();
        return new EmbeddedOttlaContextCustomizer(annotation);
    }
}
