package io.ottla.compat.share;

import io.ottla.compat.TestedFeature;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Records each test of a class as a cell of the compatibility matrix. For tests that use Kafka's Java clients. */
final class ShareCells implements AfterTestExecutionCallback {
    @Override
    public void afterTestExecution(ExtensionContext ended) {
        OnQueueBroker test = (OnQueueBroker) ended.getRequiredTestInstance();
        TestedFeature.record(
                ended, "share-groups", "Java client", test.broker.target().kind());
    }
}
