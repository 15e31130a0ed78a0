package io.ottla.broker.testing.fault;

import io.ottla.wire.api.ErrorCode;

/** What a fault does to a request. */
sealed interface Harm {
    record Fail(ErrorCode error) implements Harm {
        @Override
        public String toString() {
            return "fail(" + error + ")";
        }
    }

    record LoseAnswer() implements Harm {
        @Override
        public String toString() {
            return "loseAnswer()";
        }
    }

    record Delay(long timeMs) implements Harm {
        @Override
        public String toString() {
            return "delay(" + timeMs + " ms)";
        }
    }
}
