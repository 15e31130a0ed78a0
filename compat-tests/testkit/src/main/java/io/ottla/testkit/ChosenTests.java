package io.ottla.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs tests of one built module without Maven, for the steps in {@code .ci/steps}. Each argument chooses tests: {@code
 * CLASS}, {@code CLASS#METHOD} or {@code CLASS@TAG}. With a leading {@code !}, it leaves them out.
 */
public final class ChosenTests {

    private ChosenTests() {}

    public static void main(String[] args) {
        System.exit(run(List.of(args), TestFolders.JUNIT_PARAMETERS, new PrintWriter(System.out, true, UTF_8)) ? 0 : 1);
    }

    /** Returns true if nothing has failed. */
    public static boolean run(List<String> choices, Map<String, String> junitParameters, PrintWriter out) {
        PostDiscoveryFilter filter =
                test -> FilterResult.includedIf(namesOf(test).anyMatch(choices::contains)
                        && namesOf(test).noneMatch(name -> choices.contains("!" + name)));
        var request = LauncherDiscoveryRequestBuilder.request()
                .configurationParameters(junitParameters)
                .filters(filter);
        choices.stream()
                .filter(choice -> !choice.startsWith("!"))
                .map(choice -> choice.split("[#@]", 2)[0])
                .distinct()
                .forEach(name -> request.selectors(DiscoverySelectors.selectClass(name)));
        PrintedResults results = new PrintedResults(out);
        LauncherFactory.create().execute(request.build(), results);
        return !results.hasFailures();
    }

    /** Returns each argument that would choose the test. A nested class goes by the name of its outer class. */
    private static Stream<String> namesOf(TestDescriptor test) {
        if (!(test.getSource().orElse(null) instanceof MethodSource method)) {
            return Stream.empty();
        }
        String outer = method.getClassName().split("[$]", 2)[0];
        return Stream.concat(
                Stream.of(outer, outer + "#" + method.getMethodName()),
                test.getTags().stream().map(TestTag::getName).map(tag -> outer + "@" + tag));
    }
}
