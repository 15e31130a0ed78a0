package io.ottla.junit.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** The URL of a schema registry reaches only the test classes of its own context, although that context stays cached. */
@Tag("full")
class RegistryUrlTest {
    private static final String URL = "spring.kafka.properties.schema.registry.url";

    @Test
    void aCachedContextKeepsItsUrlFromOtherContexts() throws Exception {
        TestContextManager first = begin(WithRegistry.class);
        try {
            String url = urlIn(first);
            assertThat(url).startsWith("http://").isEqualTo(System.getProperty(URL));
            first.afterTestClass();

            assertThat(urlIn(begin(WithoutRegistry.class))).isNull();
            assertThat(urlIn(first)).isEqualTo(url);

            begin(WithRegistry.class);
            assertThat(System.getProperty(URL)).isEqualTo(url);
        } finally {
            first.getTestContext().markApplicationContextDirty(null);
        }
        assertThat(System.getProperty(URL)).isNull();
    }

    private static TestContextManager begin(Class<?> testClass) throws Exception {
        TestContextManager spring = new TestContextManager(testClass);
        spring.beforeTestClass();
        return spring;
    }

    private static String urlIn(TestContextManager spring) {
        return spring.getTestContext().getApplicationContext().getEnvironment().getProperty(URL);
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedOttla(schemas = true)
    static class WithRegistry {}

    @SpringJUnitConfig(Object.class)
    static class WithoutRegistry {}
}
