package io.ottla.image;

import io.ottla.compat.matrix.MatrixCase;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Tier;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * Starts the container engine before the first test, and records each test as a cell of the compatibility matrix. Skips
 * a test if the engine or the container image is missing. Tests of Compose files also need {@code docker compose} or
 * {@code podman-compose}.
 */
final class CellExtension implements InvocationInterceptor, ParameterResolver {
    private static final String SUITE = "image";
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(CellExtension.class);

    /** Test methods can have the engine as a parameter. */
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Engine.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return engine(context);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(invocation, method, context);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        Cell cell = AnnotationSupport.findAnnotation(context.getRequiredTestClass(), Cell.class)
                .orElseThrow();
        String version =
                cell.version().isEmpty() ? System.getProperty("testcontainers.version", "unknown") : cell.version();
        Optional<String> whyNot = whyNot(cell, context);
        if (whyNot.isPresent()) {
            invocation.skip();
            MatrixCase.skip(SUITE, cell.client(), version, context.getDisplayName(), cell.target(), whyNot.get());
            System.err.println("notice: skipped: " + context.getDisplayName() + ": " + whyNot.get());
            throw new TestAbortedException(whyNot.get());
        }
        MatrixCase.check(
                SUITE, cell.client(), version, context.getDisplayName(), cell.target(), () -> proceed(invocation));
    }

    private static boolean isTried(Cell cell, String feature) {
        List<String> chosen = List.of(cell.inShortRun());
        return Tier.current() == Tier.LONG || (chosen.isEmpty() && !cell.isLong()) || chosen.contains(feature);
    }

    private static Optional<String> whyNot(Cell cell, ExtensionContext context) {
        if (!isTried(cell, context.getDisplayName())) {
            return Optional.of("left to a long run");
        }
        if (Files.notExists(Path.of(System.getProperty("ottla.root"), cell.needs()))) {
            return Optional.of(cell.needs() + " is not installed");
        }
        Engine engine = engine(context);
        if (engine.whyNot().isPresent()) {
            return engine.whyNot();
        }
        String image = cell.target() == TargetKind.REFERENCE ? ReferenceContainerTest.IMAGE : Engine.IMAGE;
        if (!engine.has(image)) {
            return Optional.of("the container engine has no image " + image);
        }
        return cell.composes() ? engine.whyNoCompose() : Optional.empty();
    }

    private static Engine engine(ExtensionContext context) {
        // Closed by JUnit when all tests have run.
        return context.getRoot().getStore(NAMESPACE).computeIfAbsent(Engine.class, key -> Engine.start(), Engine.class);
    }

    private static void proceed(InvocationInterceptor.Invocation<Void> invocation) throws Exception {
        try {
            invocation.proceed();
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
