package io.ottla.compat.share;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ArgumentsSource;

/** Base of the tests of deliveries. They share one broker of each kind, and each test gets a queue of its own. */
@ParameterizedClass(name = "{0}", autoCloseArguments = false)
@ArgumentsSource(QueueBroker.Selected.class)
abstract class OnQueueBroker {
    @Parameter
    QueueBroker broker;

    WorkQueue queue;

    @BeforeEach
    void createQueue() {
        queue = new WorkQueue(broker);
    }

    @AfterEach
    void closeWorkers() {
        queue.close();
    }
}
