package io.ottla.broker.console.schema;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.schemas.Schemas;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * The registry as one user of the console may see it. Made for one request.
 *
 * @param mayDescribe tells if the user has DESCRIBE on a topic
 * @param decoding limits the memory of all users together. A few bytes can make megabytes of JSON, so one record is decoded at a time
 */
public record SchemaSight(Schemas schemas, Predicate<String> mayDescribe, Semaphore decoding) {
    private static final long CATCH_UP_MS = 2_000;

    boolean sees(SubjectName subject) {
        return mayDescribe.test(subject.topic());
    }

    void require(SubjectName subject) throws Refusal {
        if (!sees(subject)) {
            throw new Refusal(
                    Refusal.FORBIDDEN,
                    "subject '" + subject + "' needs the right DESCRIBE on the topic '" + subject.topic() + "'");
        }
    }

    /** Returns the version itself, or else one with its schema under a subject that the user sees. */
    Optional<Version> readable(Version found, Catalog catalog) {
        return sees(found.subject())
                ? Optional.of(found)
                : catalog.withId(found.context(), found.id())
                        .filter(other -> other.schema().equals(found.schema()) && sees(other.subject()))
                        .findFirst();
    }

    /** An image with all that other nodes have registered so far; empty if the registry's topic cannot be read now. */
    Optional<Registry> latest() {
        try {
            return Optional.of(schemas.catchUp().get(CATCH_UP_MS, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException unavailable) {
            return Optional.empty();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
