package io.ottla.storage.disk;

import java.io.IOException;

/** Takes changes of files and the fsyncs between them. A step runs only after all earlier steps have ended. */
public interface FileSteps {
    /** Runs each step at once, on the calling thread. */
    FileSteps AT_ONCE = new FileSteps() {
        @Override
        public void change(Step step) throws IOException {
            step.run();
        }

        @Override
        public void sync(Step step) throws IOException {
            step.run();
        }
    };

    /** Calls of the disk. */
    @FunctionalInterface
    interface Step {
        void run() throws IOException;
    }

    /** Adds a step that the owner of the files runs. */
    void change(Step step) throws IOException;

    /** Adds an fsync. Any thread may run the step, and repeat it after a shortage. */
    void sync(Step step) throws IOException;
}
